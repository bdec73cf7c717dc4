@import io.craton.hsm.ops.console.Frame
@import java.util.Map
@param Frame frame
@param String action
@param String label
@param String about
@param String question
@param Map<String, String> fields
@template.ui.confirm(frame = frame, action = action, label = label, about = about, loss = question, fields = fields)
