package io.craton.hsm.formats.record;

import io.craton.hsm.core.Printable;

/**
 * Export formats, one line per record. Every format includes the unmodified record, so the hash chain can be verified.
 */
public enum RecordFormat {
    /** The unmodified records, as JSON Lines. */
    jsonl {
        @Override
        public String text(AuditRecord record) {
            return record.line();
        }
    },
    /** ArcSight's Common Event Format, version 0. */
    cef {
        @Override
        public String text(AuditRecord record) {
            return CefEvent.of(record);
        }
    },
    /** Events of the Open Cybersecurity Schema Framework, version {@value OcsfEvent#VERSION}. */
    ocsf {
        @Override
        public String text(AuditRecord record) {
            return Printable.of(OcsfEvent.of(record).toString());
        }
    },
    /** Comma-separated values with the names in columns of their own. */
    csv {
        @Override
        public String text(AuditRecord record) {
            return CsvRow.of(record);
        }

        @Override
        public String header() {
            return CsvRow.HEADER + "\n";
        }
    };

    /** The text before the first record, with its line terminator; empty for most formats. */
    public String header() {
        return "";
    }

    /** Formats the record as one line, without a terminator. */
    public abstract String text(AuditRecord record);
}
