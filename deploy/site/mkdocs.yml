# The manual as a site. `deploy/site/build` runs MkDocs with this file, and pages.py takes the menu from docs/README.md.
site_name: Folkmoot
docs_dir: ../../docs
site_dir: ../../target/site
strict: true
validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn
hooks: [pages.py]
plugins: [search, offline]
theme:
  name: material
  font: false # The default fonts would come from the internet.
  features: [content.code.copy, navigation.footer, navigation.tabs, search.highlight]
markdown_extensions:
  - toc:
      permalink: true
      # The anchors of GitHub, which the pages use.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
# The theme would fetch both scripts from the internet. The build copies them into the site.
extra_javascript: [assets/mermaid.min.js]
extra:
  polyfills: [assets/iframe-worker.js]
