@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String detail
@template.ui.empty(title = "The report was interrupted", text = detail)
