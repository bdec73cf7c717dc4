package io.craton.hsm.ops.api.application;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to paste into the clients of an application. The texts contain no secret: they name its file, in {@link
 * #DIRECTORY_PLACEHOLDER}.
 *
 * @param authorities the CA certificates of the nodes, in PEM
 * @param hints sentences about what does not work yet
 * @param silentNodes the nodes whose addresses are missing, because they do not answer
 */
public record ClientSettings(
        String authorities, List<String> hints, List<String> silentNodes, List<InterfaceSettings> interfaces) {
    /** Stands for the directory of the files where that is not known. */
    public static final String DIRECTORY_PLACEHOLDER = "<directory>";

    /** @param missing for example "needs an access key"; absent if the application has a suitable credential */
    public record InterfaceSettings(
            String name,
            String title,
            String text,
            @Nullable String missing) {}

    public InterfaceSettings of(ClientInterface wanted) {
        return interfaces.stream()
                .filter(it -> it.name().equals(wanted.text()))
                .findFirst()
                .orElseThrow();
    }

    public static List<String> hintsAbout(List<String> silentNodes) {
        return silentNodes.stream()
                .map(node -> "The settings lack node " + node
                        + ", which does not answer. When it is back, copy them from 'craton-admin application show'.")
                .toList();
    }
}
