package io.craton.hsm.ops.cert.vectors;

import static io.craton.hsm.ops.cert.vectors.Fields.hex;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.ops.cert.subject.EdwardsCurves;
import io.craton.hsm.ops.cert.subject.Names;
import io.craton.hsm.ops.cert.subject.PlainModule;
import org.jspecify.annotations.Nullable;

/** The EdDSA modes. */
enum Eddsa implements AcvpAlgorithm {
    KEY_GEN {
        @Override
        Group group(EdwardsCurves curves, ParameterSet curve, Fields group) {
            return (_, response) -> {
                EdwardsCurves.Pair pair = curves.generate(curve);
                response.put("d", hex(pair.d())).put("q", hex(pair.q()));
            };
        }
    },
    KEY_VER {
        @Override
        Group group(EdwardsCurves curves, ParameterSet curve, Fields group) {
            return (test, response) -> response.put("testPassed", curves.isPoint(curve, test.bytes("q")));
        }
    },
    SIG_GEN {
        @Override
        Group group(EdwardsCurves curves, ParameterSet curve, Fields group) {
            return new Signing(curves, curve, group);
        }
    },
    SIG_VER {
        @Override
        Group group(EdwardsCurves curves, ParameterSet curve, Fields group) {
            return (test, response) -> response.put(
                    "testPassed", curves.verifies(curve, test.bytes("q"), input(group, test), test.bytes("signature")));
        }
    };

    @Override
    public Group group(PlainModule module, Fields group) {
        // BFT: messages that differ in one bit each.
        group.choice("testType", this == SIG_GEN ? new String[] {"AFT", "BFT"} : new String[] {"AFT"});
        return group(new EdwardsCurves(module), Names.set(group.text("curve")), group);
    }

    abstract Group group(EdwardsCurves curves, ParameterSet curve, Fields group);

    private static EdwardsCurves.Input input(Fields group, Fields test) {
        return new EdwardsCurves.Input(group.flag("preHash"), test.bytesOrNone("context"), test.bytes("message"));
    }

    /** Creates all signatures of a group with the same key. */
    private static final class Signing implements Group {
        private final EdwardsCurves curves;
        private final ParameterSet curve;
        private final Fields group;
        private EdwardsCurves.@Nullable Pair pair;

        Signing(EdwardsCurves curves, ParameterSet curve, Fields group) {
            this.curves = curves;
            this.curve = curve;
            this.group = group;
        }

        @Override
        public void answer(Fields test, ObjectNode response) {
            if (pair == null) {
                pair = curves.generate(curve);
            }
            response.put("signature", hex(curves.sign(curve, pair.d(), input(group, test))));
        }

        @Override
        public void conclude(ObjectNode response) {
            if (pair != null) {
                response.put("q", hex(pair.q()));
            }
        }
    }
}
