# When somebody has to do something. docs/reference/operation/monitoring.md lists them; alerts.test.yml tries them: promtool test rules alerts.test.yml
groups:
  - name: landfall
    rules:
      - alert: JobNotRunning
        expr: 'absent(flink_jobmanager_numRunningJobs) or max(flink_jobmanager_numRunningJobs) < 1'
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'The streaming job does not run: nothing lands.'
          action: 'Read the log of the deployer: it says why it can''t start the job. Then that of the JobManager.'
      - alert: NoTaskManager
        expr: 'max(flink_jobmanager_numRegisteredTaskManagers) < 1'
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'No TaskManager runs: files wait in the inbox.'
          action: '`docker service ps --no-trunc landfall_taskmanager` shows why they end. Exit code 137 usually means too little memory: raise `TASKMANAGER_MEMORY`, or give the host more.'
      - alert: InboxNotLive
        expr: 'max(flink_jobmanager_job_operator_coordinator_enumerator_mountState) > 0'
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The inbox is not there (1: no scan ends, 2: it is empty, 3: it answers with errors).'
          action: 'Mount the folder again on the hosts; the chat and landfall.mount say what was seen. Nothing is lost: what lies there is taken when it is back.'
      - alert: FileNotSealed
        expr: 'max by (dataset) (flink_jobmanager_job_operator_coordinator_enumerator_landfall_dataset_queueAgeMillis) / 1000 > 900'
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'A landed file of {{ $labels.dataset }} has not been sealed for {{ $value | humanizeDuration }}.'
          action: 'Look at restarts and at the log of the TaskManagers: the same file may break the job again and again. `fail` takes it out of the way.'
      - alert: FileWaits
        expr: 'max(flink_jobmanager_job_operator_coordinator_enumerator_longestWaitMillis) / 1000 > 7200'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A file has stood in the inbox for {{ $value | humanizeDuration }} without being whole.'
          action: 'The chat says what it waits for: its rest, its checksum file or its companion. Ask its sender.'
      - alert: FilesFail
        expr: 'sum by (dataset) (increase(flink_taskmanager_job_task_operator_user_landfall_dataset_stage_files{stage="failed"}[1h])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'Files of {{ $labels.dataset }} failed in the last hour.'
          action: 'The chat has the reason of each, in words for its sender.'
      - alert: FilesAsk
        expr: 'sum by (dataset) (increase(flink_taskmanager_job_task_operator_user_landfall_dataset_stage_files{stage="asking"}[1h])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'Files of {{ $labels.dataset }} raised a question in the last hour.'
          action: 'Their rows do not count until someone answers: in the chat, on the page, or with `./landfall answer`.'
      - alert: FilesOversized
        expr: 'sum by (dataset) (increase(flink_taskmanager_job_task_operator_user_landfall_dataset_oversizedFiles[1h])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'Files of {{ $labels.dataset }} were larger than their contract expects in the last hour.'
          action: 'They are stored, and the chat names them. Ask their sender, or raise landfall.largestFile in the contract.'
      - alert: ManyRowsRejected
        expr: 'sum by (dataset) (increase(flink_taskmanager_job_task_operator_user_landfall_dataset_outcome_rows{outcome="quarantined"}[1h])) / sum by (dataset) (increase(flink_taskmanager_job_task_operator_user_landfall_dataset_outcome_rows{outcome="read"}[1h])) > 0.1'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the rows of {{ $labels.dataset }} were rejected in the last hour.'
          action: 'The message of the file lists the rules that were broken. Either its sender changed something, or the contract must.'
      - alert: CheckpointMissed
        expr: 'time() - max(flink_jobmanager_job_lastCheckpointCompletedTimestamp) / 1000 > 300'
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The job has completed no checkpoint for {{ $value | humanizeDuration }}.'
          action: 'A restart would repeat the work since then. Look at HDFS first (space, DataNodes), then at Flink''s page of checkpoints: it names the operator that does not answer.'
      - alert: CheckpointsFail
        expr: 'max(increase(flink_jobmanager_job_numberOfFailedCheckpoints[15m])) > 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'Checkpoints fail.'
          action: 'As CheckpointMissed.'
      - alert: JobRestarts
        expr: 'max(increase(flink_jobmanager_job_numRestarts[15m])) > 2'
        for: 0m
        labels: {severity: page}
        annotations:
          summary: 'The job was restarted more than twice in a quarter of an hour.'
          action: 'Flink''s page of exceptions has the cause. Nothing is lost or doubled meanwhile.'
      - alert: ServiceFails
        expr: 'max by (service) (landfall_service_state{service!~"job|space|hdfs|certificate"}) > 0'
        for: 0m
        labels: {severity: page}
        annotations:
          summary: 'The service {{ $labels.service }} is down, or tries the same thing again and again.'
          action: 'The chat and `./landfall status` (on the swarm `deploy/swarm/landfall.sh status`) say what was seen; its log has the rest.'
      - alert: DatasetSpace
        expr: 'max(landfall_service_state{service="space"}) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'A dataset takes 90 % or more of the space that its contract allows. When it is full, its new files wait.'
          action: 'The chat and `./landfall status` name it. Raise atMost of landfall.keep in its contract, or keep its files for a shorter time.'
      - alert: FilesMissing
        expr: 'max(landfall_bot_missing_deliveries) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'Files that contracts expect have not come, of {{ $value }} deliveries.'
          action: 'The chat and `/status` there name them. Ask their senders.'
      - alert: KafkaLag
        expr: 'sum by (client) (kafka_consumer_lag) > 1000'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.client }} is {{ $value }} events behind.'
          action: 'Look at the log of the bot or of the report service: it says what it waits for.'
      - alert: KafkaPartitionsOffline
        expr: 'max(kafka_controller_offlinepartitionscount) > 0'
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Topics of Kafka have no leader.'
          action: 'The broker''s disk is full or broken: look at its log.'
      - alert: HdfsBlocksMissing
        expr: 'max(fs_namesystem_missing_blocks) > 0'
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $value }} blocks of HDFS have no copy left.'
          action: 'Bring the DataNode back that is away. `hdfs fsck / -list-corruptfileblocks` names the files; what lies in the inbox still can be landed again by `reprocess`.'
      - alert: HdfsReadOnly
        expr: 'max(landfall_service_state{service="hdfs"}) > 0'
        for: 0m
        labels: {severity: page}
        annotations:
          summary: 'HDFS is full or in safe mode, and takes no files; new ones wait in the inbox.'
          action: 'Make room on full disks, and start the DataNodes that are away. Then `hdfs dfsadmin -safemode leave` ends safe mode.'
      - alert: HdfsUnderReplicated
        expr: 'max(fs_namesystem_under_replicated_blocks) > 0'
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} blocks of HDFS have fewer copies than they should.'
          action: 'A DataNode is away or full; copies are made by themselves when it is back.'
      - alert: HdfsDataNodeDead
        expr: 'max(fs_namesystem_num_dead_data_nodes) > 0'
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'A DataNode of HDFS is gone.'
          action: 'Look whether its host is up, then at its log.'
      - alert: HdfsBackupOld
        expr: 'time() - max(fs_namesystem_last_checkpoint_time) / 1000 > 900 and on () count(up{job="secondarynamenode"})'
        for: 0m
        labels: {severity: page}
        annotations:
          summary: 'HDFS''s metadata were last copied to the other host {{ $value | humanizeDuration }} ago.'
          action: 'If the main host were lost now, all that was stored since then would be. Look at the log of the secondarynamenode.'
      - alert: HdfsFillsUp
        expr: 'max(fs_namesystem_capacity_remaining) / max(fs_namesystem_capacity_total) < 0.15'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of HDFS is free.'
          action: 'Add a disk or a host, or let the janitor remove debris: `janitor --dry-run` says what there is.'
      - alert: DataNodeDisk
        expr: 'org_apache_hadoop_hdfs_server_datanode_fsdataset_impl_fs_dataset_impl_remaining / org_apache_hadoop_hdfs_server_datanode_fsdataset_impl_fs_dataset_impl_capacity < 0.1'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of the DataNode {{ $labels.instance }} is nearly full.'
          action: 'As HdfsFillsUp.'
      - alert: HostDisk
        expr: 'node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs|fuse.*|nsfs"} / node_filesystem_size_bytes * on (instance) group_left (nodename) node_uname_info < 0.1'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.mountpoint }} of {{ $labels.nodename }} is nearly full.'
          action: '`docker system df` and logs are the usual causes.'
      - alert: HostMemory
        expr: 'node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes * on (instance) group_left (nodename) node_uname_info < 0.05'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.nodename }} has hardly any memory left.'
          action: 'Give services less in deploy/.env, or the host more.'
      - alert: HostClock
        expr: 'abs(node_time_seconds - timestamp(node_time_seconds)) * on (instance) group_left (nodename) node_uname_info > 5'
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The clock of {{ $labels.nodename }} differs by {{ $value | humanizeDuration }} from that of the main host.'
          action: 'Start the service that sets it, such as chrony, on both hosts.'
      - alert: CertificateExpires
        expr: 'max(landfall_service_state{service="certificate"}) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of the web interfaces expires within two weeks, or has expired.'
          action: 'Replace the file in LANDFALL_TLS_FILE, and run `deploy/swarm/deploy.sh`.'
      - alert: ReportsFail
        expr: 'sum(increase(kafka_topic_logendoffset{topic="landfall.report.failed"}[1h])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'A report could not be made.'
          action: 'The chat and the log of the report service say why.'
      - alert: RowsNotPublished
        expr: 'max({__name__=~"landfall_publish_.+_lag_seconds"}) > 900'
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Tables or files with rows are {{ $value | humanizeDuration }} behind.'
          action: 'The log of the publisher says what it waits for, or what it is filling. Nothing is lost.'
      - alert: BotSilent
        expr: 'max(landfall_bot_poll_age_seconds) > 120'
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Telegram has not answered the bot for {{ $value | humanizeDuration }}.'
          action: 'The bot''s log says whether the network is away, the token was withdrawn or another process uses it.'
      - alert: MessagesWait
        expr: 'max(landfall_bot_messages_waiting) > 100'
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} messages wait to be sent.'
          action: 'After a load of files that is Telegram''s pace; else as BotSilent.'
      - alert: TargetDown
        # Spark rests between reports. The job "report" watches its process.
        expr: 'up{job!~"spark|spark-executors"} == 0'
        for: 2m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.job }} ({{ $labels.instance }}) exposes no metrics.'
          action: '`deploy/swarm/status.sh` shows whether it runs and what it stumbled over.'
