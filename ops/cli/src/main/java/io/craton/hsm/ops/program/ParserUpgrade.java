package io.craton.hsm.ops.program;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine;

/**
 * Writes a copy of picocli's classes in the format of Java 8, with the same instructions and added stack maps. picocli is
 * compiled for Java 5, and the start-up cache of JDK 25 cannot contain such classes. Loading and verifying them at each
 * start takes a quarter of the time of a command. Used by bin/package.
 */
final class ParserUpgrade {
    private static final ClassTransform TO_JAVA_8 = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) -> builder.with(
                    element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element));

    private ParserUpgrade() {}

    /** @param arguments the jar file to create */
    public static void main(String[] arguments) throws IOException, URISyntaxException {
        Path original = Path.of(CommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ClassFile format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        try (ZipFile source = new ZipFile(original.toFile());
                ZipOutputStream target = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[0])))) {
            for (ZipEntry entry : source.stream()
                    .filter(it -> it.getName().startsWith("picocli/") && !it.isDirectory())
                    .toList()) {
                try (InputStream in = source.getInputStream(entry)) {
                    ZipEntry copy = new ZipEntry(entry.getName());
                    copy.setTimeLocal(entry.getTimeLocal());
                    target.putNextEntry(copy);
                    target.write(format.transformClass(format.parse(in.readAllBytes()), TO_JAVA_8));
                }
            }
        }
    }
}
