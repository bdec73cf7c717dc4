package io.craton.hsm.formats.record;

import io.craton.hsm.core.Printable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a record as a row of comma-separated values (RFC 4180), for spreadsheets. */
final class CsvRow {
    static final String HEADER =
            "time,node,sequence,application,process,operator,source,operation,result,slot,token,key,record";

    /** A spreadsheet evaluates a cell that starts with one of these characters as a formula. */
    private static final String FORMULA = "=+-@";

    private CsvRow() {}

    static String of(AuditRecord record) {
        return Stream.of(
                        record.time().toString(),
                        record.node(),
                        Long.toString(record.sequence()),
                        record.applicationName(),
                        record.actor().path("application").asText(),
                        record.actor().path("operator").asText(),
                        record.source(),
                        record.operation(),
                        record.result(),
                        record.details().path("slot").asText(),
                        record.token(),
                        record.keyLabel(),
                        record.line())
                .map(CsvRow::cell)
                .collect(Collectors.joining(","));
    }

    private static String cell(String value) {
        String text = Printable.of(value);
        boolean isFormula = !text.isBlank() && FORMULA.indexOf(text.strip().charAt(0)) >= 0;
        return '"' + (isFormula ? "'" : "") + text.replace("\"", "\"\"") + '"';
    }
}
