# Alerts for hubs. What to do about each is in docs/operate/runbook.md.
# Thresholds are meant for a start: set them to what is usual with you.
groups:
  - name: processhub
    rules:

      - alert: ProcessHubQuorumLost
        expr: processhub_quorum == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: Hub {{ $labels.hub }} has no quorum on {{ $labels.instance }}
          description: >-
            All processes of this node are stopped, and it refuses calls. Bring back the nodes that are missing, or the
            network between them. If they are gone for good, reset the quorum: see operate/failures.md.

      - alert: ProcessHubNodesMissEachOther
        expr: min by (job, hub) (processhub_nodes) < count by (job, hub) (processhub_nodes)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Nodes of hub {{ $labels.hub }} do not see all others
          description: >-
            The cluster is split, or a node has not joined it: with `divergence` both sides run all processes. Compare
            processhub_nodes of the instances, and look at the network and at processhub.cluster.members.

      - alert: ProcessHubProcessesFailed
        expr: max by (job, hub) (processhub_registry_processes{state="failed"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} processes of hub {{ $labels.hub }} were given up"
          description: >-
            They crashed more often than processhub.hubs.<id>.supervisor allows, and do not run. The log has an error with
            the cause for each. Remove the cause, then start them again.

      - alert: ProcessHubCrashLoop
        expr: sum by (job, hub, type) (increase(processhub_crashes_total[5m])) > 20
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Processes of type {{ $labels.type }} in hub {{ $labels.hub }} crash again and again
          description: >-
            {{ $value | humanize }} crashes in five minutes. Look for "crashed, restart" in the log. With the default
            pauses they are restarted until the cause is gone; with much shorter ones they are given up.

      - alert: ProcessHubStartsFail
        expr: sum by (job, hub, cause) (increase(processhub_starts_total{outcome="failed"}[5m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Processes of hub {{ $labels.hub }} do not start
          description: >-
            {{ $value | humanize }} starts ({{ $labels.cause }}) have failed in five minutes. Whoever asked for them has
            got the error; that of others is in the log.

      - alert: ProcessHubProcessesWaiting
        expr: max by (job, hub) (processhub_registry_processes{state="waiting"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} processes of hub {{ $labels.hub }} wait for their nodes"
          description: >-
            They may only run on nodes that are not there. Start these nodes, or start the processes again with others.

      - alert: ProcessHubSlowFailover
        expr: max by (job, hub) (processhub_failover_duration_seconds_max) > 10
        labels:
          severity: warning
        annotations:
          summary: Hub {{ $labels.hub }} took {{ $value | humanizeDuration }} to take over processes of a node that was lost
          description: >-
            Usual is well under a second. Look for slow starts of processes, for long pauses of the JVM, and for CPU that
            was not to be had on the nodes that are left.

      - alert: ProcessHubMigrationsGivenUp
        expr: sum by (job, hub, instance) (increase(processhub_migrations_total{outcome="given-up"}[10m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Processes of hub {{ $labels.hub }} cannot leave {{ $labels.instance }}
          description: >-
            They go on there. The log of that node says why: most often a handler that takes long, or a state that cannot
            be serialized. If that is still so when the node stops, the state can be lost.

      - alert: ProcessHubStateNotSerializable
        expr: processhub_states_unserializable > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} processes of hub {{ $labels.hub }} on {{ $labels.instance }} cannot serialize their state"
          description: >-
            They keep running but cannot move, and their changes are lost when the node stops. The log and the route
            state-problems of the actuator endpoint name the processes and the fields.

      - alert: ProcessHubStateNotReadable
        expr: processhub_states_unreadable > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The state of {{ $value }} processes of hub {{ $labels.hub }} on {{ $labels.instance }} cannot be restored
          description: >-
            A node has failed to read it, most often because a deployment has changed its class. The route
            state-problems of the actuator endpoint has the reasons.

      - alert: ProcessHubMailboxesGrow
        expr: processhub_mailbox_depth > 1000 and deriv(processhub_mailbox_depth[10m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Messages pile up on {{ $labels.instance }} in hub {{ $labels.hub }}
          description: >-
            {{ $value | humanize }} messages wait, and they become more. Compare the time of the handlers by type
            (processhub_messages_seconds): make them quicker, spread the work over more processes, or add nodes.

      - alert: ProcessHubMailboxFull
        expr: sum by (job, hub, instance) (increase(processhub_mailbox_rejections_total[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: Messages are refused on {{ $labels.instance }} in hub {{ $labels.hub }}
          description: >-
            The mailbox of a process is full: callers get a MailboxFullException, and messages that nobody waits for are
            lost. The log or the exception names the process. It hangs, or gets more than it can handle.

      - alert: ProcessHubCallsFail
        expr: >-
          sum by (job, hub) (rate(processhub_calls_seconds_count{outcome=~"timeout|unavailable"}[5m]))
          / sum by (job, hub) (rate(processhub_calls_seconds_count[5m])) > 0.01
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to other threads and nodes fail in hub {{ $labels.hub }}"
          description: >-
            They had no answer in time, or did not come to a process. Look whether nodes are overloaded, and whether the
            processes that are called exist.

      - alert: ProcessHubRegistriesDisagree
        expr: >-
          max by (job, hub) (sum by (job, hub, instance) (processhub_registry_processes))
          - min by (job, hub) (sum by (job, hub, instance) (processhub_registry_processes)) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Nodes of hub {{ $labels.hub }} do not know the same processes
          description: >-
            Their registries differ by {{ $value }} processes. They are put right every sync-interval, so either messages
            between nodes are lost all the time, or the cluster is split.

      - alert: ProcessHubRegistryBehind
        expr: processhub_registry_lag_seconds > 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind in hub {{ $labels.hub }}"
          description: >-
            This node knows that its registry is not up to date, but cannot read the directory. Look for errors of
            Hazelcast in its log, and for members that hang.

      - alert: ProcessHubStoreDoesNotAnswer
        expr: processhub_store_lag_seconds > 10
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "The database of the processes has not answered {{ $labels.instance }} for {{ $value | humanizeDuration }}"
          description: >-
            Answers and starts of hub {{ $labels.hub }} wait for it until they time out. Nothing that was answered is
            lost. The log says what the database refuses.

      - alert: ProcessHubMessagesFailed
        expr: sum by (job, hub) (increase(processhub_durable_messages_total{outcome="failed"}[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: Durable messages have failed in hub {{ $labels.hub }}
          description: >-
            Their last attempt has failed. They are kept until somebody repeats or drops them, also after this alert has
            ended. The actuator endpoint and the dashboard list them with their exceptions.

      - alert: ProcessHubHookErrors
        expr: sum by (job, hub, instance) (increase(processhub_hook_errors_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: Hook handlers fail on {{ $labels.instance }} in hub {{ $labels.hub }}
          description: >-
            A handler threw, took longer than a second, or was left out. The hub goes on without it. The log names the
            handler.

      - alert: ProcessHubMethodTimesOut
        expr: sum by (job, hub, type, method) (rate(processhub_method_failures_total{outcome=~"timeout|rejected"}[2m])) > 0.05 * sum by (job, hub, type, method) (rate(processhub_method_messages_total[2m]))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Calls of {{ $labels.method }} on type {{ $labels.type }} in hub {{ $labels.hub }} time out or are refused
          description: >-
            The method is slow or gets too many calls. The dashboard shows the stack of its slowest handler.

      - alert: ProcessHubHandlerHangs
        expr: processhub_handler_longest_seconds > 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A handler of type {{ $labels.type }} on {{ $labels.instance }} has run for {{ $value | humanizeDuration }}
          description: >-
            Its process handles no other message meanwhile. The dashboard shows the process and the stack.

      - alert: ProcessHubMemoryScarce
        expr: processhub_memory_used_bytes > 0.4 * processhub_memory_limit_bytes
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: Waiting messages on {{ $labels.instance }} are near the memory limit
          description: >-
            Calls to one process are refused from half of the limit on. Find it among the deepest mailboxes of the dashboard.

      - alert: ProcessHubNodeSuspected
        expr: processhub_nodes_suspected > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} misses the heartbeats of {{ $value }} nodes of hub {{ $labels.hub }}"
          description: >-
            These nodes hang, or the network loses packets. The dashboard names them.

      - alert: ProcessHubMessagesNotHandled
        expr: max by (job, hub, status) (processhub_durable_backlog{status=~"dead|stuck"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} durable messages of hub {{ $labels.hub }} are {{ $labels.status }}"
          description: >-
            The dashboard groups them by error. Remove the cause, and then retry the group or start the process.
