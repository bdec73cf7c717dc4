package io.craton.hsm.kms.restriction;

import io.craton.hsm.kms.restriction.KeyClient.Interface;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code docs/reference/restrictions.md}. */
final class RestrictionPage {
    private static final String INTRODUCTION = """
            # What applies through which interface

            A restriction belongs to the key, so it applies through every interface, whichever one has set it.
            For example, if an Azure client gives a key the expiry date `exp`, then after that date the key
            signs for nobody: not for a Vault client, and not for a PKCS#11 program.

            `RestrictionTableTest` generates this page. It sets each restriction, and then makes the calls as
            another application or operator. In the tables:

            - **yes** means that the restriction applies. The interface carried out the calls without the
              restriction, and refused them with it.
            - **–** means that the interface has no such operation.
            - **can end it** appears only for waiting periods. An operator can destroy a key before the period
              ends, and an Azure client can purge what it has deleted.

            The test also lifts most restrictions, and checks that the calls then work again. It runs in one
            process: for PKCS#11 it sends the requests that a node makes for the client library, and for
            operators it calls the key service behind the admin API. [CNG](cng.md) is not tested here. Its
            provider calls the PKCS#11 library, so the column for PKCS#11 applies to it.
            """;

    private RestrictionPage() {}

    /** @param refusals for each restriction and use, the interfaces that have refused; all others lack the use */
    static String of(Map<Restriction, Map<Use, Set<Interface>>> refusals) {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (Restriction.Group group : Restriction.Group.values()) {
            page.append("\n## ").append(group.title).append("\n\n");
            page.append(header("Restriction", "Set through", "Stops"));
            refusals.forEach((restriction, refused) -> {
                if (restriction.group == group) {
                    page.append(row(restriction, refused));
                }
            });
        }
        page.append("\n## The operations of each interface\n\n");
        page.append("A **yes** above covers each of the stopped operations that the interface has.\n\n");
        page.append(header("Operation"));
        for (Use use : Use.values()) {
            page.append(line(
                    List.of(use.words),
                    through -> cell(refusals.values().stream().map(it -> it.getOrDefault(use, Set.of())), through)));
        }
        return page.toString();
    }

    private static String row(Restriction restriction, Map<Use, Set<Interface>> refused) {
        return line(
                List.of(
                        restriction.title
                                + (restriction.scope == Restriction.Scope.OLDER_VERSIONS
                                        ? ", for the versions below it"
                                        : ""),
                        restriction.through.title,
                        restriction.stopped.stream().map(it -> it.words).collect(Collectors.joining(", "))),
                through -> restriction.endedBy.contains(through)
                        ? "can end it"
                        : cell(refused.values().stream(), through));
    }

    private static String cell(Stream<Set<Interface>> refusing, Interface through) {
        return refusing.anyMatch(it -> it.contains(through)) ? "yes" : "–";
    }

    private static String header(String... titles) {
        return cells(Stream.concat(
                        Stream.of(titles), Stream.of(Interface.values()).map(it -> it.title)))
                + "|---".repeat(titles.length + Interface.values().length) + "|\n";
    }

    private static String line(List<String> first, Function<Interface, String> cell) {
        return cells(Stream.concat(first.stream(), Stream.of(Interface.values()).map(cell)));
    }

    private static String cells(Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
