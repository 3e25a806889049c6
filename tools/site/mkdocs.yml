# Run tools/site/build, not mkdocs. The pages and the navigation come from hooks.py.
site_name: Tasuki
site_url: !ENV [SITE_URL, null]
repo_url: !ENV [REPOSITORY_URL, null]
docs_dir: !ENV SITE_PAGES
site_dir: ../../target/site
use_directory_urls: false
strict: true
hooks: [hooks.py]
extra_css: [assets/manual.css]
theme:
  name: material
  custom_dir: theme
  font: false   # or browsers would ask Google for fonts
  features: [content.action.edit, content.code.copy, navigation.footer, navigation.prune, navigation.tabs]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default }
    - { media: "(prefers-color-scheme: dark)", scheme: slate }
plugins:
  - search:
      lang: [en, ja]
      pipeline: [stopWordFilter]
      separator: '[\s\-,.:/=()\[\]"‹›“”、。・：（）「」]+'
  - i18n:
      reconfigure_search: false
      languages:
        - { locale: en, name: English, default: true }
        - { locale: ja, name: 日本語 }
