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
    <menu name="Files and links">
      <item name="Web page" href="web-page.html"/>
      <item name="Previews" href="previews.html"/>
      <item name="Command line" href="command-line.html"/>
      <item name="Sync apps" href="sync-apps.html"/>
      <item name="Moving in" href="moving-in.html"/>
      <item name="WebDAV" href="webdav.html"/>
      <item name="S3" href="s3.html"/>
      <item name="Public buckets" href="s3-access.html"/>
      <item name="Object lock" href="s3-object-lock.html"/>
      <item name="S3 lifecycle rules" href="s3-lifecycle.html"/>
      <item name="Moving in from S3" href="s3-moving-in.html"/>
      <item name="Clouds" href="clouds.html"/>
      <item name="Sharing" href="sharing.html"/>
      <item name="Desktop members" href="members.html"/>
      <item name="Storage" href="storage.html"/>
      <item name="Encrypted spaces" href="encryption.html"/>
      <item name="Encryption format" href="encryption-format.html"/>
      <item name="Deleted files" href="deletion.html"/>
      <item name="Rewind" href="rewind.html"/>
      <item name="Search" href="search.html"/>
    </menu>
    <menu name="Run a node">
      <item name="Install" href="install.html"/>
      <item name="Platforms" href="platforms.html"/>
      <item name="HTTPS" href="https.html"/>
      <item name="Run a network" href="network.html"/>
      <item name="Restore the directory" href="restoring.html"/>
      <item name="A database has a damaged page" href="damaged-pages.html"/>
      <item name="Survive the loss of a machine" href="failover.html"/>
      <item name="High availability with your own PostgreSQL" href="high-availability.html"/>
      <item name="Settings" href="settings.html"/>
      <item name="Accounts and groups" href="accounts.html"/>
      <item name="Groups and roles" href="groups.html"/>
      <item name="When a person leaves" href="leaving.html"/>
      <item name="A laptop was stolen" href="stolen-laptop.html"/>
      <item name="Single sign-on" href="single-sign-on.html"/>
      <item name="LDAP and Active Directory" href="ldap.html"/>
      <item name="After a break-in" href="break-in.html"/>
      <item name="Security" href="security.html"/>
      <item name="Limits" href="limits.html"/>
      <item name="How large the database gets" href="database-size.html"/>
      <item name="Public access" href="write-access.html"/>
      <item name="Strangers" href="strangers.html"/>
      <item name="Backup" href="backup.html"/>
      <item name="Places for backups" href="backup-places.html"/>
      <item name="Backup by command" href="backup-command.html"/>
      <item name="Bring back a file" href="bring-back.html"/>
      <item name="Restore a drive" href="restore-backup.html"/>
      <item name="Export a space" href="export.html"/>
      <item name="Is my drive healthy?" href="health.html"/>
      <item name="Operations" href="operations.html"/>
      <item name="Upgrades" href="upgrades.html"/>
      <item name="What stays compatible" href="compatibility.html"/>
      <item name="Stored formats" href="formats.html"/>
      <item name="Administration" href="administration.html"/>
      <item name="Metrics" href="metrics.html"/>
      <item name="For the DBA" href="dba.html"/>
      <item name="SQL views" href="sql-views.html"/>
    </menu>
    <menu name="Write a client">
      <item name="Native API" href="api.html"/>
      <item name="Files" href="files.html"/>
      <item name="Objects" href="objects.html"/>
      <item name="Webhooks" href="webhooks.html"/>
    </menu>
    <menu name="Use an older client">
      <item name="Protocols" href="protocols.html"/>
      <item name="SOS" href="sos.html"/>
      <item name="dtfc" href="dtfc.html"/>
      <item name="Hifadhi" href="hifadhi.html"/>
      <item name="Cloudstrype" href="cloudstrype.html"/>
      <item name="Cloudstrype accounts" href="cloudstrype-accounts.html"/>
    </menu>
    <menu name="Understand and change it">
      <item name="How it works" href="how-it-works.html"/>
      <item name="Glossary" href="glossary.html"/>
      <item name="Development" href="development.html"/>
      <item name="Comparing with other S3 servers" href="race.html"/>
    </menu>
  </body>
</site>
