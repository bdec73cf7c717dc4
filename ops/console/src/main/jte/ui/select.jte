<%-- A labelled choice. "options" alternates values and their texts. --%>
@import io.craton.hsm.ops.console.page.ElementIds
@import java.util.List
@param String label
@param String name
@param List<String> options
@param String value = ""
@param String hint = ""
!{String id = ElementIds.next();}
<div class="field">
  <label for="${id}">${label}</label>
  <select id="${id}" name="${name}" aria-describedby="${hint.isEmpty() ? null : id + "-hint"}">
    @for(int i = 0; i + 1 < options.size(); i += 2)
      @if(options.get(i).isEmpty())
        <option value="" selected="${value.isEmpty()}">${options.get(i + 1)}</option>
      @else
        <option value="${options.get(i)}" selected="${options.get(i).equals(value)}">${options.get(i + 1)}</option>
      @endif
    @endfor
  </select>
  @if(!hint.isEmpty())
    <small id="${id}-hint" class="muted">${hint}</small>
  @endif
</div>
