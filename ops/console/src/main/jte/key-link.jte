<%-- A link to the keys with a label, or only its text if the operator may not list keys. --%>
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import java.util.Map
@param Frame frame
@param int slot
@param String label
@param String text
@if(frame.may(Frame.Section.OBJECTS))<a href="${ListUrls.with("/slots/" + slot + "/keys", Map.of(), "label", label)}">${text}</a>@else${text}@endif
