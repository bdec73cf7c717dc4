package io.craton.hsm.ops.chaos;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Injects one bug into the program, to show that a fault run detects it. A Java agent patches a class as it is loaded,
 * so production code needs no switch.
 */
public final class BrokenBuild {
    /** The bugs that can be injected. */
    enum Mistake {
        /**
         * Acknowledges entries that only the leader has stored. It waits for {@link BrokenBuild#arm}, because an
         * election during the start would otherwise stop the cluster before any application has run.
         */
        NO_MAJORITY("org/apache/ratis/server/impl/LeaderStateImpl$MinMajorityMax") {
            @Override
            ClassTransform transform() {
                ClassDesc agent = ClassDesc.of(BrokenBuild.class.getName());
                Afterwards maximum = code ->
                        code.pop2().aload(0).invokestatic(described(), "getMax", MethodTypeDesc.of(CD_long, LONGS));
                Afterwards ifArmed = code -> code.invokestatic(agent, "isArmed", MethodTypeDesc.of(CD_boolean))
                        .ifThen(maximum::write);
                return method("getMajority", returning(ifArmed));
            }
        },
        /** The journal accepts writes from any copy of an actor, regardless of the sequence number. */
        FENCE_OFF("io/craton/hsm/raft/storage/JournalMachine") {
            @Override
            ClassTransform transform() {
                return method("write", (code, element) -> {
                    if (element instanceof OperatorInstruction compares && compares.opcode() == Opcode.LCMP) {
                        code.pop2().pop2().iconst_0();
                    } else {
                        code.with(element);
                    }
                });
            }
        },
        /** A key is used after its lease has expired. */
        LEASE_IGNORED("io/craton/hsm/core/lease/HeldLease") {
            @Override
            ClassTransform transform() {
                return method("isValidAt", returning(code -> code.pop().iconst_1()));
            }
        },
        /** Each attempt of a request gets an ID of its own, instead of the client's. */
        IDS_IGNORED("io/craton/hsm/core/hsm/ClientRequest") {
            @Override
            ClassTransform transform() {
                ClassDesc uuid = ClassDesc.of(UUID.class.getName());
                return method(INIT_NAME, (code, element) -> {
                    if (element instanceof FieldInstruction field
                            && field.opcode() == Opcode.PUTFIELD
                            && field.name().equalsString("id")) {
                        code.pop()
                                .invokestatic(uuid, "randomUUID", MethodTypeDesc.of(uuid))
                                .invokevirtual(uuid, "toString", MethodTypeDesc.of(CD_String));
                    }
                    code.with(element);
                });
            }
        };

        private static final ClassDesc LONGS = ClassDesc.ofDescriptor("[J");
        private final String type;

        Mistake(String type) {
            this.type = type;
        }

        abstract ClassTransform transform();

        ClassDesc described() {
            return ClassDesc.ofInternalName(type);
        }
    }

    /** Emits code that replaces the value that the original code left on the stack. */
    @FunctionalInterface
    private interface Afterwards {
        void write(CodeBuilder code);
    }

    /** The name of a file, and of the system property with its path. */
    private static final String ARMED = "craton.armed";

    private BrokenBuild() {}

    /** Turns on the bugs that wait for the end of the start. Takes the directory of {@link #flags}. */
    static void arm(Path directory) throws IOException {
        Files.createFile(directory.resolve(ARMED));
    }

    /** Called by patched code. */
    public static boolean isArmed() {
        return Files.exists(Path.of(System.getProperty(ARMED, ARMED)));
    }

    /** Called by the JVM before the node's own {@code main}. */
    public static void premain(String name, Instrumentation instrumentation) {
        Mistake mistake = Mistake.valueOf(name);
        instrumentation.addTransformer(new ClassFileTransformer() {
            @Override
            public byte @Nullable [] transform(
                    @Nullable ClassLoader loader,
                    String className,
                    @Nullable Class<?> redefined,
                    ProtectionDomain domain,
                    byte[] bytes) {
                return mistake.type.equals(className) ? broken(mistake, loader, bytes) : null;
            }
        });
    }

    private static byte[] broken(Mistake mistake, @Nullable ClassLoader loader, byte[] bytes) {
        ClassFile format = ClassFile.of(
                ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
        byte[] broken = format.transformClass(format.parse(bytes), mistake.transform());
        System.out.println("this build is broken: " + mistake);
        return broken;
    }

    private static ClassTransform method(String name, CodeTransform change) {
        return ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString(name), change);
    }

    private static CodeTransform returning(Afterwards change) {
        return (code, element) -> {
            if (element instanceof ReturnInstruction) {
                change.write(code);
            }
            code.with(element);
        };
    }

    /**
     * Builds the agent jar and returns the JVM flags that load it. The startup cache is unusable then, so other flags
     * compensate.
     */
    static String flags(Mistake mistake, Path directory) throws IOException {
        Path jar = directory.resolve("broken.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", BrokenBuild.class.getName());
        Path classes = Path.of("target/test-classes/io/craton/hsm/ops/chaos");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                var files = Files.newDirectoryStream(classes, "BrokenBuild*.class")) {
            for (Path file : files) {
                out.putNextEntry(new JarEntry("io/craton/hsm/ops/chaos/" + file.getFileName()));
                Files.copy(file, out);
                out.closeEntry();
            }
        }
        return "-XX:TieredStopAtLevel=1 -javaagent:" + jar + "=" + mistake + " -D" + ARMED + "="
                + directory.resolve(ARMED);
    }
}
