@import dev.tasuki.starter.console.AssetRoutes
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param String title
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${title} · Tasuki</title>
  <link rel="icon" href="/console/assets/icon.svg?v=${AssetRoutes.VERSION}">
  <link rel="stylesheet" href="/console/assets/console.css?v=${AssetRoutes.VERSION}">
  <script src="/console/assets/console.js?v=${AssetRoutes.VERSION}" data-zone="${words.zone().getId()}" defer></script>
</head>
