package io.craton.hsm.ops.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import io.craton.hsm.core.Utf8;
import java.io.IOException;

/** Limits the fields that may end up in the audit log or in replicated state. Only secret fields can be longer. */
final class TextReader extends StringDeserializer {
    private static final long serialVersionUID = 1L;
    private static final int MAX_CHARS = 16 * 1024;

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        if (parser.hasToken(JsonToken.VALUE_STRING) && parser.getTextLength() > MAX_CHARS) {
            return context.reportInputMismatch(this, "the text is too long");
        }
        String text = super.deserialize(parser, context);
        return text == null || Utf8.canEncode(text) ? text : context.reportInputMismatch(this, "not Unicode");
    }
}
