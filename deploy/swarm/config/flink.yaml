# Added to Flink's own defaults. https://nightlies.apache.org/flink/flink-docs-release-2.3/docs/deployment/config/
jobmanager.rpc.address: jobmanager
jobmanager.bind-host: 0.0.0.0
jobmanager.memory.process.size: 1024m
rest.address: jobmanager
rest.bind-address: 0.0.0.0
web.submit.enable: true
# Answers about a job and its checkpoints are as old as this, and a redeploy waits for them.
rest.cache.execution-graph.timeout: 100 ms
web.refresh-interval: 500 ms
web.access-control-allow-origin: http://jobmanager:8081
blob.server.port: 6124
taskmanager.bind-host: 0.0.0.0
taskmanager.rpc.port: 6122
taskmanager.data.port: 6121
taskmanager.memory.process.size: 1536m
taskmanager.memory.managed.size: 0
taskmanager.numberOfTaskSlots: 2

# The job runs with the slots that there are: with those of one host while the other is away.
jobmanager.scheduler: adaptive
# So long it waits for more slots when there are some; what comes later is taken in while it runs.
jobmanager.adaptive-scheduler.submission.resource-stabilization-timeout: 3 s

# Who leads is kept in ZooKeeper, and what it leads on HDFS: a JobManager that was killed goes on where it was.
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zookeeper:2181
high-availability.storageDir: hdfs://namenode:8020/landfall/flink/ha
high-availability.cluster-id: /landfall
# So long the seat of a JobManager that has died stays taken.
high-availability.zookeeper.client.session-timeout: 10000
high-availability.zookeeper.client.tolerate-suspended-connections: true

execution.checkpointing.dir: hdfs://namenode:8020/landfall/flink/checkpoints
execution.checkpointing.savepoint-dir: hdfs://namenode:8020/landfall/flink/savepoints
execution.checkpointing.num-retained: 3
execution.checkpointing.externalized-checkpoint-retention: RETAIN_ON_CANCELLATION

# A host that is cut off is given up after this long; its work goes on on the other.
heartbeat.interval: 2000
heartbeat.timeout: 15000
# TaskManagers ask often for a JobManager that has just come back; Flink's defaults are 10 s and 30 s.
cluster.registration.error-delay: 500 ms
cluster.registration.refused-registration-delay: 500 ms
cluster.registration.max-timeout: 2 s
# Metrics for Prometheus, without those that no one uses, and without labels that change with each start.
metrics.reporter.prom.factory.class: org.apache.flink.metrics.prometheus.PrometheusReporterFactory
metrics.reporter.prom.port: 9249
metrics.reporter.prom.filter.excludes: '*KafkaProducer*;*split*'
metrics.reporter.prom.scope.variables.excludes: job_id;task_attempt_id;task_attempt_num
metrics.reporter.prom.filterLabelValueCharacters: false
