@import java.util.List
@param String current
@template.ui.tabs(label = "Views", current = current,
    tabs = List.of("/operators", "All operators", "/operators/roles", "Roles", "/operators/permissions", "Permissions",
        "/operators/certificates", "Certificates", "/operators/providers", "Providers", "/operators/rules", "Rules"))
