<%-- Links to the views of a page. "tabs" alternates URLs and their texts; "current" is one of the URLs. --%>
@import java.util.List
@param String label
@param List<String> tabs
@param String current
@param String style = "tabs"
<nav class="${style}" aria-label="${label}">
  @for(int i = 0; i + 1 < tabs.size(); i += 2)
    <a href="${tabs.get(i)}" aria-current="${tabs.get(i).equals(current) ? "true" : null}">${tabs.get(i + 1)}</a>
  @endfor
</nav>
