<?xml version="1.0" encoding="UTF-8"?>
<site xmlns="http://maven.apache.org/SITE/2.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
      xsi:schemaLocation="http://maven.apache.org/SITE/2.0.0 https://maven.apache.org/xsd/site-2.0.0.xsd" name="API Drive">
  <publishDate position="none"/>
  <skin>
    <groupId>org.apache.maven.skins</groupId>
    <artifactId>maven-fluido-skin</artifactId>
    <version>2.1.0</version>
  </skin>
  <body>
    <!-- The pages link to anchors as GitHub writes them (what-is-private); Maven writes What_is_private. -->
    <head><![CDATA[<script>
      addEventListener('DOMContentLoaded', () => document.querySelectorAll('main a[id]').forEach((anchor) => {
        anchor.name = anchor.id.toLowerCase().replaceAll('_', '-');
      }));
    </script>]]></head>
    <menu name="Documentation">
      <item name="Start" href="index.html#start"/>
      <item name="Use" href="index.html#use"/>
      <item name="Administer" href="index.html#administer"/>
      <item name="Operate" href="index.html#operate"/>
      <item name="Reference" href="index.html#reference"/>
    </menu>
  </body>
</site>
