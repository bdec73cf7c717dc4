<%-- The CSRF token and the fixed values of a form. --%>
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param Map<String, String> fields = java.util.Map.of()
<input type="hidden" name="form-token" value="${frame.formToken()}">
@for(Map.Entry<String, String> field : fields.entrySet())
  <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
@endfor
