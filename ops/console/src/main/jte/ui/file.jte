<%-- A file of any type. The script sends its content in Base64. --%>
@import io.craton.hsm.ops.console.page.ElementIds
@param String label
@param String name
@param int maxBytes
!{String id = ElementIds.next();}
<div class="field">
  <label for="${id}">${label}</label>
  <input id="${id}" type="file" required data-encode="${id}-content" data-max-bytes="${maxBytes}">
  <input id="${id}-content" type="hidden" name="${name}">
</div>
