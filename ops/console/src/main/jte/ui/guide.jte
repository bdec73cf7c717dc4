<%-- A link to a page of the documentation, such as "docs/operate/backups.md". --%>
@import io.craton.hsm.ops.console.page.Documentation
@param String page
@param String about
<p><a href="${Documentation.address(page)}" target="_blank" rel="noopener">Open the guide to ${about}</a></p>
