@import io.craton.hsm.ops.console.Frame
@param Frame frame
@param String detail
@template.ui.empty(title = "The report was interrupted", text = detail)
