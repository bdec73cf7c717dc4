@import io.craton.hsm.ops.console.FoundRecords
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param FoundRecords found
@if(!found.records().isEmpty())
  @template.ui.chart(frame = frame, chart = found.histogram(), tone = "low", figure = found.coverage())
@endif
