@import java.util.List
@param String current
@template.ui.tabs(label = "Views", current = current,
    tabs = List.of("/nodes", "Members", "/nodes/certificates", "Certificates", "/nodes/cluster-key", "Cluster key", "/nodes/upgrade", "Upgrade",
        "/nodes/diagnostics", "Diagnostics"))
