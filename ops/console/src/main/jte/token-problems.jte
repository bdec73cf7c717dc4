@import io.craton.hsm.ops.api.token.TokenApi
@import io.craton.hsm.ops.console.TokenProblem
@import java.util.List
@import java.util.Optional
@param Optional<TokenApi.Slots> slots
!{List<TokenProblem> problems = TokenProblem.of(slots.map(TokenApi.Slots::slots).orElse(List.of()));}
!{int shown = Math.min(5, problems.size());}
<section class="card" aria-labelledby="token-problems">
  <h3 id="token-problems">Tokens with problems</h3>
  @if(problems.isEmpty())
    <p class="muted">${slots.isEmpty() ? "The tokens are unavailable." : "No token has a problem."}</p>
  @else
    <ul class="ranking">
      @for(TokenProblem problem : problems.subList(0, shown))
        <li><span><a href="/slots/${problem.slot()}">${problem.token()}</a></span>@template.ui.badge(text = problem.words(),
            tone = problem.serious() ? "bad" : "warn")</li>
      @endfor
    </ul>
    @if(problems.size() > shown)<a href="/slots">${problems.size() - shown} more</a>@endif
  @endif
</section>
