@import java.util.List
@param String current
@template.ui.tabs(label = "Audit", tabs = List.of("/audit", "Records", "/audit/usage", "Who used a key", "/audit/integrity", "Integrity"), current = current)
