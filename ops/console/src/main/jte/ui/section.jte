<%-- A part of a page with a heading. "id" is that of the heading. --%>
@import gg.jte.Content
@param String id
@param String title
@param Content content
<section aria-labelledby="${id}">
  <h2 id="${id}">${title}</h2>
  ${content}
</section>
