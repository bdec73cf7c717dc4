<%-- A labelled input. The types "textarea" and "pem" have several lines; "pem" can also be loaded from a file.
     "suggestions" alternates values and their texts. "when" shows it only for some values of another field. --%>
@import io.craton.hsm.ops.console.page.ElementIds
@import java.util.List
@param String label
@param String name
@param String value = ""
@param String type = "text"
@param String hint = ""
@param String when = null
@param String placeholder = null
@param String pattern = null
@param boolean required = false
@param List<String> suggestions = java.util.List.of()
!{String id = ElementIds.next();}
!{String described = hint.isEmpty() ? null : id + "-hint";}
<div class="field" data-when="${when}">
  <label for="${id}">${label}</label>
  @if(type.equals("textarea") || type.equals("pem"))
    <textarea id="${id}" name="${name}" rows="4" required="${required}" placeholder="${placeholder}" aria-describedby="${described}"
        spellcheck="false">${value}</textarea>
    @if(type.equals("pem"))
      <input type="file" data-load="${id}" aria-label="Load from a file">
    @endif
  @else
    <input id="${id}" name="${name}" type="${type}" value="${value}" required="${required}" placeholder="${placeholder}" pattern="${pattern}"
        aria-describedby="${described}" autocomplete="${type.equals("password") ? "one-time-code" : "off"}" autocapitalize="off" spellcheck="false"
        list="${suggestions.isEmpty() ? null : id + "-list"}">
    @if(!suggestions.isEmpty())
      <datalist id="${id}-list">
        @for(int i = 0; i + 1 < suggestions.size(); i += 2)<option value="${suggestions.get(i)}" label="${suggestions.get(i + 1)}"></option>@endfor
      </datalist>
    @endif
  @endif
  @if(!hint.isEmpty())
    <small id="${described}" class="muted">${hint}</small>
  @endif
</div>
