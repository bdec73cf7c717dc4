@import io.craton.hsm.ops.console.page.Assets
@import java.util.Optional
@param String cluster
@param String node
@param Assets assets
@param Optional<String> problem
@param String where
@param String title
@param String words
@template.standalone(title = title, cluster = cluster, node = node, assets = assets, problem = problem, redirectTo = where, content = @`
<p>${words}</p>
<p><a class="button" href="${where}">Continue</a></p>
`)
