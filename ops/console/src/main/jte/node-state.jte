@import io.craton.hsm.ops.api.cluster.ClusterView
@param ClusterView.Node node
@if(node.sealed())
  @template.ui.badge(text = "sealed", tone = "bad")
@elseif(!node.answers())
  @template.ui.badge(text = "unreachable", tone = "bad")
@elseif(node.draining())
  @template.ui.badge(text = "drained", tone = "warn")
@elseif(!node.serving())
  @template.ui.badge(text = "not serving", tone = "warn")
@elseif(node.recovering())
  @template.ui.badge(text = "recovering", tone = "warn")
@else
  @template.ui.badge(text = "serving", tone = "good")
@endif
