<%-- A labelled input. The types "textarea" and "pem" have several lines; "pem" can also be loaded from a file. --%>
@import io.craton.hsm.ops.console.page.ElementIds
@param String label
@param String name
@param String value = ""
@param String type = "text"
@param String hint = ""
@param String placeholder = null
@param String pattern = null
@param boolean required = false
!{String id = ElementIds.next();}
!{String described = hint.isEmpty() ? null : id + "-hint";}
<div class="field">
  <label for="${id}">${label}</label>
  @if(type.equals("textarea") || type.equals("pem"))
    <textarea id="${id}" name="${name}" rows="4" required="${required}" placeholder="${placeholder}" aria-describedby="${described}" spellcheck="false">${value}</textarea>
    @if(type.equals("pem"))
      <input type="file" data-load="${id}" aria-label="Load from a file">
    @endif
  @else
    <input id="${id}" name="${name}" type="${type}" value="${value}" required="${required}" placeholder="${placeholder}" pattern="${pattern}" aria-describedby="${described}" autocomplete="${type.equals("password") ? "one-time-code" : "off"}" autocapitalize="off" spellcheck="false">
  @endif
  @if(!hint.isEmpty())
    <small id="${described}" class="muted">${hint}</small>
  @endif
</div>
