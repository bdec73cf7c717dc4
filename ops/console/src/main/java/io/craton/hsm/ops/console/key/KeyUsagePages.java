package io.craton.hsm.ops.console.key;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.ListUrls;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The page that shows who used a key. While the logs are being read, the page continues the report. Thread-safe. */
public record KeyUsagePages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/audit/usage";
    private static final String CURSOR = "cursor";
    private static final int ROWS = 10;

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, this::usage);
    }

    private Page usage(SignedInRequest request, PageParameters parameters) {
        Map<String, String> query = new LinkedHashMap<>();
        List.of("label", "token", "slot", "handle")
                .forEach(name -> parameters.queryParam(name).ifPresent(value -> query.put(name, value)));
        Map<String, String> shown = new HashMap<>(query);
        String period = parameters.queryParam("period").orElse("30d");
        shown.put("period", period);
        putPeriod(query, period, request.times().zone(), TimeOfDay.CLOCK.instant());
        Frame frame = writer.frame(request, Section.AUDIT, "Audit", commandLine(query));
        if (!query.containsKey("label") && !query.containsKey("handle")) {
            return writer.page("audit-usage.jte", frame, Map.of("query", shown));
        }
        Map<String, String> asked =
                parameters.queryParam(CURSOR).map(next -> Map.of(CURSOR, next)).orElse(query);
        Reply<KeyUsageDocument> reply =
                api.submit(request.caller(), AuditApi.KEY_USAGE, Map.of(), RouteCaller.json(asked));
        String template = parameters.part() ? "audit-usage-report.jte" : "audit-usage.jte";
        if (parameters.part() && reply instanceof Reply.Unanswered<?> refused) {
            return writer.page("audit-usage-failed.jte", frame, Map.of("detail", refused.detail()));
        }
        KeyUsageDocument report = writer.require(reply, frame);
        return page(template, frame, shown, parameters, report);
    }

    private Page page(
            String template,
            Frame frame,
            Map<String, String> shown,
            PageParameters parameters,
            KeyUsageDocument report) {
        Map<String, String> withoutCursor = new HashMap<>(parameters.query());
        withoutCursor.remove(CURSOR);
        Listing<KeyUsageDocument.KeyUser> uses = Listing.of(
                PATH,
                new PageParameters(parameters.path(), withoutCursor, false),
                report.uses(),
                Map.of("name", Listing.byText(KeyUsageDocument.KeyUser::name)),
                "name",
                ROWS);
        String next = report.next() != null ? ListUrls.of(PATH, withoutCursor, report.next()) : "";
        return writer.page(template, frame, Map.of("query", shown, "report", report, "uses", uses, "next", next));
    }

    /** Months are in the operator's time zone. An unknown period is the default, the last 30 days. */
    private static void putPeriod(Map<String, String> query, String period, ZoneId zone, Instant now) {
        YearMonth month = YearMonth.from(now.atZone(zone));
        if (period.equals("last-month")) {
            query.put("since", start(month.minusMonths(1), zone));
            query.put("until", start(month, zone));
        } else if (period.equals("this-month")) {
            query.put("since", start(month, zone));
        } else {
            long days = period.matches("\\d{1,4}d") ? Long.parseLong(period.replace("d", "")) : 30;
            query.put(
                    "since",
                    now.minus(Duration.ofDays(days))
                            .truncatedTo(ChronoUnit.MINUTES)
                            .toString());
        }
    }

    private static String start(YearMonth month, ZoneId zone) {
        return month.atDay(1).atStartOfDay(zone).toInstant().toString();
    }

    private static String commandLine(Map<String, String> query) {
        Map<String, String> options = new LinkedHashMap<>(query);
        String label = options.remove("label");
        String command = CommandLines.of("key usage", options);
        if (label == null) {
            return options.containsKey("handle") ? command : command + " LABEL";
        }
        return command + (label.startsWith("-") ? " -- " : " ") + CommandLines.quoted(label);
    }
}
