@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.key.KeyFormat
@param JsonNode details
<p class="muted">The PKCS#11 attributes of each object, for troubleshooting.</p>
@for(JsonNode object : details.path("objects"))
  <details name="object" open="${object == details.path("objects").path(0)}">
    <summary>Object ${object.path("object").asText()}: ${Format.words(object.path("objectClass").asText())}</summary>
    <dl class="facts">
      @for(JsonNode attribute : object.path("attributes"))
        !{String value = Format.attribute(object, attribute);}
        @if(value.length() > 40)
          @template.ui.fact(name = Format.words(attribute.path("type").asText()), content = @`@template.ui.code(value = value, what = attribute.path("type").asText(), shown = value.substring(0, 24) + "…")`)
        @elseif(!attribute.path("value").asText().isEmpty() && !value.equals("true") && !value.equals("false"))
          @template.ui.fact(name = Format.words(attribute.path("type").asText()), value = value)
        @endif
      @endfor
      @for(String flag : new String[] {"true", "false"})
        @template.ui.fact(name = flag, content = @`${KeyFormat.flags(object, flag)}`)
      @endfor
    </dl>
  </details>
@endfor
