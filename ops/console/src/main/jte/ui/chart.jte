<%-- A time series. The labels are HTML, so that they keep their size when the drawing is stretched. --%>
@import io.craton.hsm.ops.console.page.Chart
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param Chart chart
@param String tone = ""
@param String figure = ""
<figure class="chart ${tone}">
  <figcaption><strong>${chart.title()}</strong>
    @if(chart.series().size() > 1)
      <span class="legend">@for(int i = 0; i < chart.series().size(); i++)<span class="series-${i}">${chart.series().get(i).name()}</span>@endfor</span>
    @else
      <span class="muted small">${figure}</span>
    @endif
  </figcaption>
  <div class="y" aria-hidden="true"><span>${chart.format().apply(chart.top())}</span><span>${chart.format().apply(chart.top() / 2)}</span><span>0</span></div>
  <svg viewBox="0 0 ${Math.max(1, chart.width())} ${Chart.HEIGHT}" preserveAspectRatio="none" role="img" aria-label="${chart.summary(frame.times())}">
    <path class="grid" d="M0 0H${chart.width()}M0 ${Chart.HEIGHT / 2}H${chart.width()}M0 ${Chart.HEIGHT}H${chart.width()}"/>
    @for(int i = 0; i < chart.series().size(); i++)
      <path class="${chart.style() == Chart.Style.BARS ? "bars" : "curve"} series-${i}" d="${chart.path(chart.series().get(i))}"/>
      @if(chart.style() == Chart.Style.LINES)<path class="dots series-${i}" d="${chart.dots(chart.series().get(i))}"/>@endif
    @endfor
    @for(int i = 0; i < chart.width(); i++)<rect x="${i}" width="1" height="${Chart.HEIGHT}"><title>${chart.describe(i, frame.times())}</title></rect>@endfor
  </svg>
  <div class="x" aria-hidden="true">@for(String tick : chart.ticks(frame.times()))<span>${tick}</span>@endfor</div>
</figure>
