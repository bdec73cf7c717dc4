@import java.util.List
@param String current
@template.ui.tabs(label = "Views", current = current, tabs = List.of("/nodes", "Nodes and groups", "/nodes/certificates", "Certificates", "/nodes/cluster-key", "Cluster key"))
