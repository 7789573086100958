# The settings of Zensical. pages.js adds the name with the version, the address of the source, and the navigation.
copyright: Cornerstone is licensed under the Apache License, Version 2.0.
use_directory_urls: false # Not every host serves a folder's index.html.
extra_css: [site.css]
theme:
  custom_dir: theme
  font: false # The default fonts come from another host.
  features: [content.code.copy, navigation.footer, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
validation:
  invalid_links: true
  invalid_link_anchors: true
# Only what a git host has too. The default extensions give a meaning to characters such as $, ^ and ~.
markdown_extensions:
  - tables
  - sane_lists
  - pymdownx.highlight: {pygments_lang_class: true} # By this class, the tests find the blocks of Java.
  - pymdownx.superfences:
      custom_fences: [{name: mermaid, class: mermaid}]
  - toc:
      permalink: true
      slugify: {object: pymdownx.slugs.slugify, kwds: {case: lower}} # The anchors of a git host.
