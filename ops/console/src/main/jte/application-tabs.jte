@import java.util.List
@param String current
@template.ui.tabs(label = "Views", current = current, tabs = List.of("/applications", "Applications", "/jwt-issuers", "JWT issuers"))
