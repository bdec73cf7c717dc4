@import io.craton.hsm.ops.api.key.ObjectView
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Format
@param ShownKey shown
<p class="muted">The PKCS#11 attributes of each object, for troubleshooting.</p>
@for(ObjectView object : shown.details().objects())
  <details name="object" open="${object == shown.main()}">
    <summary>Object ${object.object()}: ${KeyFormat.part(object)}</summary>
    <dl class="facts">
      @for(ObjectView.Attribute attribute : KeyFormat.attributes(object))
        !{String value = KeyFormat.value(object, attribute);}
        @if(value.length() > 40)
          @template.ui.fact(name = Format.words(attribute.type()),
              content = @`@template.ui.code(value = value, what = attribute.type(), shown = value.substring(0, 24) + "…")`)
        @elseif(!attribute.value().isEmpty() && !value.equals("true") && !value.equals("false"))
          @template.ui.fact(name = Format.words(attribute.type()), value = value)
        @endif
      @endfor
      @for(String flag : new String[] {"true", "false"})
        @template.ui.fact(name = flag, content = @`${KeyFormat.flags(object, flag)}`)
      @endfor
    </dl>
  </details>
@endfor
