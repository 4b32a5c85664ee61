# pages.mjs writes the folder "pages", and adds the navigation to a copy of this file.
site_name: Gavel
docs_dir: pages
# The site is read from files too, where a folder's address opens no page.
use_directory_urls: false
theme:
  name: material
  custom_dir: theme
  font: false
  palette:
    primary: blue grey
    accent: indigo
  features: [navigation.top, search.highlight, content.code.copy]
extra:
  generator: false
extra_css: [manual.css]
markdown_extensions:
  - sane_lists
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The anchors that GitHub gives the same headings.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
