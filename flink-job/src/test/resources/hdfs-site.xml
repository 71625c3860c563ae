<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <!-- With the default of 3000, each reader of a destroyed block waits about 18 seconds for it. -->
  <property>
    <name>dfs.client.retry.window.base</name>
    <value>50</value>
  </property>
</configuration>
