package io.craton.hsm.ops.cert.wrapper;

import static io.craton.hsm.ops.cert.wrapper.Commands.flag;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.ops.cert.subject.EdwardsCurves;
import io.craton.hsm.ops.cert.subject.EdwardsCurves.Input;
import io.craton.hsm.ops.cert.subject.Names;
import io.craton.hsm.ops.cert.subject.PlainModule;
import java.util.List;

/** EdDSA. BoringSSL passes the curve as an argument; AWS-LC includes it in the command name. */
final class EdwardsCommands {
    private static final byte[] NOTHING = {};

    private final EdwardsCurves edwards;
    private final boolean isAwsLc;

    EdwardsCommands(PlainModule module, Dialect dialect) {
        this.edwards = new EdwardsCurves(module);
        this.isAwsLc = dialect == Dialect.AWS_LC;
    }

    void addTo(Commands commands) {
        if (!isAwsLc) {
            addNamingInArguments(commands);
            return;
        }
        for (ParameterSet set : ParameterSet.values()) {
            if (set.keyType() == KeyType.EC_EDWARDS) {
                addNamed(commands, "EDDSA/" + Names.of(set), set);
            }
        }
    }

    private void addNamingInArguments(Commands commands) {
        commands.add("EDDSA/keyGen", 1, it -> generated(set(it)));
        commands.add("EDDSA/keyVer", 2, it -> flag(edwards.isPoint(set(it), it.bytes(1))));
        commands.add(
                "EDDSA/sigGen",
                5,
                it -> List.of(edwards.sign(set(it), it.bytes(1), new Input(it.flag(3), it.bytes(4), it.bytes(2)))));
        commands.add(
                "EDDSA/sigVer",
                5,
                it -> flag(edwards.verifies(
                        set(it), it.bytes(2), new Input(it.flag(4), NOTHING, it.bytes(1)), it.bytes(3))));
    }

    private void addNamed(Commands commands, String name, ParameterSet set) {
        commands.add(name + "/keyGen", 0, _ -> generated(set));
        commands.add(name + "/keyVer", 1, it -> flag(edwards.isPoint(set, it.bytes(0))));
        commands.add(
                name + "/sigGen",
                2,
                it -> List.of(edwards.sign(set, it.bytes(0), new Input(false, NOTHING, it.bytes(1)))));
        commands.add(
                name + "/sigGen/preHash",
                3,
                it -> List.of(edwards.sign(set, it.bytes(0), new Input(true, it.bytes(2), it.bytes(1)))));
        commands.add(
                name + "/sigVer",
                3,
                it -> flag(edwards.verifies(set, it.bytes(1), new Input(false, NOTHING, it.bytes(0)), it.bytes(2))));
        commands.add(
                name + "/sigVer/preHash",
                4,
                it -> flag(edwards.verifies(set, it.bytes(1), new Input(true, it.bytes(3), it.bytes(0)), it.bytes(2))));
    }

    private List<byte[]> generated(ParameterSet set) {
        EdwardsCurves.Pair pair = edwards.generate(set);
        return List.of(pair.d(), pair.q());
    }

    private static ParameterSet set(Arguments given) {
        return Names.set(given.text(0));
    }
}
