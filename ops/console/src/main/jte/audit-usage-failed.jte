@param String detail
@template.ui.empty(title = "The report was interrupted", text = detail)
