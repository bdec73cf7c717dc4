package io.craton.hsm.kmip.oasis;

import io.craton.hsm.crypto.Vectors;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Plays the OASIS test cases, which are XML files of alternating requests and expected responses. */
public final class CasePlayer {
    /** As in {@code TL-M-2-21.xml}: the profile, the number of the case, and the version. */
    private static final Pattern NAME = Pattern.compile("(.*-)([0-9]+)(-[0-9]+\\.xml)");

    public record Results(List<Path> passed, Map<Path, String> failed, Map<Path, String> excluded) {}

    private final KmipClient client;
    private final Results results = new Results(new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
    private Playback playback;

    private CasePlayer(KmipClient client) {
        this.client = client;
        this.playback = new Playback(client);
    }

    /** The cases under CRATON_VECTORS whose path contains a match of the property {@code craton.kmip.cases}. */
    public static List<Path> cases() {
        Pattern selected = Pattern.compile(System.getProperty("craton.kmip.cases", ""));
        List<Path> files = Vectors.files(".xml")
                .filter(it -> selected.matcher(it.toString()).find() && Vectors.contains(it, "<RequestMessage"))
                .toList();
        Assumptions.assumeFalse(files.isEmpty(), "CRATON_VECTORS has no KMIP test cases");
        return files;
    }

    /** Plays the cases, adds the counts to the table of {@code bin/test vectors}, and fails if a case does. */
    public static void check(List<Path> files, KmipClient client, String on) {
        Results results = play(files, client);
        Map<String, Integer> reasons = new TreeMap<>();
        results.excluded.values().forEach(it -> reasons.merge(it, 1, Integer::sum));
        Vectors.report("KMIP test cases", on, results.passed.size(), results.failed.size(), reasons);
        System.out.printf(
                "KMIP test cases: %d passed, %d failed, excluded: %s%n",
                results.passed.size(), results.failed.size(), reasons);
        if (!results.failed.isEmpty() || results.passed.isEmpty()) {
            throw new AssertionError(results.passed.size() + " passed"
                    + results.failed.entrySet().stream()
                            .map(it -> "\n" + it.getKey().getFileName() + ": " + it.getValue())
                            .collect(Collectors.joining()));
        }
    }

    static Results play(List<Path> files, KmipClient client) {
        CasePlayer player = new CasePlayer(client);
        files.stream()
                .sorted(Comparator.comparing((Path it) -> numbered(it, 0)).thenComparing(CasePlayer::number))
                .forEach(player::play);
        player.playback.destroyObjects();
        return player.results;
    }

    private static int number(Path file) {
        Matcher name = NAME.matcher(file.toString());
        return name.matches() ? Integer.parseInt(name.group(2)) : 0;
    }

    private static Path numbered(Path file, int number) {
        Matcher name = NAME.matcher(file.toString());
        return name.matches() ? Path.of(name.group(1) + number + name.group(3)) : file;
    }

    private void play(Path file) {

        int step = 0;
        try {
            List<XmlItem> messages = XmlItem.read(file);
            if (!continuesAnother(messages)) {
                playback.destroyObjects();
                playback = new Playback(client);
            } else if (!results.passed.contains(numbered(file, number(file) - 1))) {
                results.excluded.put(file, "without the case that it continues");
                return;
            }
            playback.beginCase();
            for (; 2 * step < messages.size(); step++) {
                playback.exchange(messages.get(2 * step), messages.get(2 * step + 1));
            }
            playback.compareDigests();
            results.passed.add(file);
        } catch (Exclusions.Excused e) {
            results.excluded.put(file, e.reason);
        } catch (AssertionError | RuntimeException e) {
            results.failed.put(
                    file,
                    "request " + (step + 1) + ": "
                            + (e instanceof AssertionError
                                    ? e.getMessage()
                                    : e + " at "
                                            + Stream.of(e.getStackTrace())
                                                    .limit(4)
                                                    .toList()));
        }
    }

    /** Whether the first object in its responses is one that it has not created. */
    private static boolean continuesAnother(List<XmlItem> messages) {
        return messages.stream()
                .filter(it -> it.tag() == Tag.RESPONSE_MESSAGE)
                .flatMap(it -> it.all(Tag.BATCH_ITEM).stream())
                .filter(it -> it.tree().anyMatch(item -> Playback.IDENTIFIERS.contains(item.tag())))
                .findFirst()
                .filter(it -> !it.mentions(Tag.OPERATION, Playback.CREATING))
                .isPresent();
    }
}
