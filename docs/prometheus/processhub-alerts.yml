# Prometheus alert rules for ProcessHub. docs/operate/runbook.md#alerts lists the first step for each alert.
# The thresholds are starting points. Adjust them to the normal load of your application.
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
            This node has stopped its processes and rejects calls. Restore the missing nodes or the network. Reset the
            quorum only if those nodes are permanently gone; with store-quorum, a reset cannot restore the quorum.
            See docs/operate/failures.md#lost-nodes.

      - alert: ProcessHubNodesMissEachOther
        expr: min by (job, hub) (processhub_nodes) < count by (job, hub) (processhub_nodes)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Some nodes of hub {{ $labels.hub }} do not see each other
          description: >-
            The network is partitioned, or a node has not joined. Without a quorum, processes can run on both sides.
            Compare processhub_nodes across the instances, and check the network and processhub.cluster.members. See
            docs/operate/runbook.md#nodes-do-not-find-each-other.

      - alert: ProcessHubProcessesFailed
        expr: max by (job, hub) (processhub_registry_processes{state="failed"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} processes of hub {{ $labels.hub }} have permanently failed"
          description: >-
            These processes crashed more often than processhub.hubs.<id>.supervisor allows. Find the cause in the log,
            fix it, and restart the processes. See docs/operate/runbook.md#a-process-is-failed.

      - alert: ProcessHubCrashLoop
        expr: sum by (job, hub, type) (increase(processhub_crashes_total[5m])) > 20
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Processes of type {{ $labels.type }} in hub {{ $labels.hub }} keep crashing
          description: >-
            {{ $value | humanize }} crashes occurred in five minutes. Search the log for "crashed". With the
            default backoff, the processes restart indefinitely. With a much shorter backoff, they become FAILED.

      - alert: ProcessHubStartsFail
        expr: sum by (job, hub, cause) (increase(processhub_starts_total{outcome="failed"}[5m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Processes of hub {{ $labels.hub }} fail to start
          description: >-
            {{ $value | humanize }} starts ({{ $labels.cause }}) failed in five minutes. If a caller requested the
            start, that caller received the exception. Otherwise the exception is in the log.

      - alert: ProcessHubProcessesWaiting
        expr: max by (job, hub) (processhub_registry_processes{state="waiting"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} processes of hub {{ $labels.hub }} are waiting for missing nodes"
          description: >-
            These processes are restricted to missing nodes, or their state is on missing nodes. Reconnect or start
            those nodes. You can also start a restricted process again with other nodes. See
            docs/operate/runbook.md#a-process-is-waiting.

      - alert: ProcessHubSlowFailover
        expr: max by (job, hub) (processhub_failover_duration_seconds_max) > 10
        labels:
          severity: warning
        annotations:
          summary: A failover in hub {{ $labels.hub }} took {{ $value | humanizeDuration }}
          description: >-
            A failover usually takes well under a second. Check the remaining nodes for slow process starts, long GC
            pauses and a shortage of CPU.

      - alert: ProcessHubMigrationsGivenUp
        expr: sum by (job, hub, instance) (increase(processhub_migrations_total{outcome="given-up"}[10m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Migrations from {{ $labels.instance }} in hub {{ $labels.hub }} were aborted
          description: >-
            The processes keep running on that node, whose log has the reason. The usual causes are a slow handler and
            unserializable state. Fix the cause before the node stops, or state can be lost.

      - alert: ProcessHubStateNotSerializable
        expr: processhub_states_unserializable > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} processes of hub {{ $labels.hub }} on {{ $labels.instance }} cannot serialize their state"
          description: >-
            Do not stop the node. These processes cannot migrate, so their changes would be lost. The log and the
            state-problems route of the actuator endpoint name the processes and fields. See
            docs/operate/runbook.md#state-problems.

      - alert: ProcessHubStateNotReadable
        expr: processhub_states_unreadable > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The state of {{ $value }} processes of hub {{ $labels.hub }} on {{ $labels.instance }} cannot be restored
          description: >-
            A node has failed to read the state, usually because a deployment changed its class. The state-problems
            route of the actuator endpoint has the reasons. See docs/operate/runbook.md#state-problems.

      - alert: ProcessHubMailboxesGrow
        expr: processhub_mailbox_depth > 1000 and deriv(processhub_mailbox_depth[10m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Messages pile up on {{ $labels.instance }} in hub {{ $labels.hub }}
          description: >-
            {{ $value | humanize }} messages are queued, and the number is growing. Compare the handler durations by
            type (processhub_messages_seconds). Speed up the handlers, spread the work over more processes, or add
            nodes. See docs/operate/overload.md.

      - alert: ProcessHubMailboxFull
        expr: sum by (job, hub, instance) (increase(processhub_mailbox_rejections_total[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: Messages are rejected on {{ $labels.instance }} in hub {{ $labels.hub }}
          description: >-
            A process hangs or is overloaded, and its mailbox is full. Calls fail with a MailboxFullException, and
            one-way messages are lost. The log or the exception names the process. See docs/operate/overload.md#memory.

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
            These calls timed out or did not reach a process. Check whether nodes are overloaded, and whether the called
            processes exist. See docs/operate/runbook.md#calls-time-out.

      - alert: ProcessHubRegistriesDisagree
        expr: >-
          max by (job, hub) (sum by (job, hub, instance) (processhub_registry_processes))
          - min by (job, hub) (sum by (job, hub, instance) (processhub_registry_processes)) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Nodes of hub {{ $labels.hub }} disagree about which processes exist
          description: >-
            The registries differ by {{ $value }} processes, although they are synchronized every sync-interval. Either
            messages between nodes keep getting lost, or the network is partitioned.

      - alert: ProcessHubRegistryBehind
        expr: processhub_registry_lag_seconds > 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind in hub {{ $labels.hub }}"
          description: >-
            The registry of this node is outdated, and the node cannot read the process directory. Look for Hazelcast
            errors in its log, and for unresponsive nodes.

      - alert: ProcessHubStoreDoesNotAnswer
        expr: processhub_store_lag_seconds > 10
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The process database has not responded to {{ $labels.instance }} for {{ $value | humanizeDuration }}
          description: >-
            Replies and process starts in hub {{ $labels.hub }} wait for the database until they time out. No
            acknowledged change is lost. The log has the database error. See docs/operate/database.md.

      - alert: ProcessHubMessagesFailed
        expr: sum by (job, hub) (increase(processhub_durable_messages_total{outcome="failed"}[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: Durable messages have failed in hub {{ $labels.hub }}
          description: >-
            These messages have used up their retries. They remain as dead letters until you redrive or drop them, even
            after this alert clears. The actuator endpoint and the dashboard list them with their exceptions. See
            docs/operate/runbook.md#a-durable-message-is-not-handled.

      - alert: ProcessHubHookErrors
        expr: sum by (job, hub, instance) (increase(processhub_hook_errors_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: Hook handlers fail on {{ $labels.instance }} in hub {{ $labels.hub }}
          description: >-
            A hook handler threw an exception, took longer than a second, or was skipped. The hub continues without the
            handler. The log names the handler.

      - alert: ProcessHubMethodTimesOut
        expr: sum by (job, hub, type, method) (rate(processhub_method_failures_total{outcome=~"timeout|rejected"}[2m])) > 0.05 * sum by (job, hub, type, method) (rate(processhub_method_messages_total[2m]))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Calls of {{ $labels.method }} on type {{ $labels.type }} in hub {{ $labels.hub }} time out or are refused
          description: >-
            The method is slow or receives too many calls. The dashboard shows the stack trace of its slowest handler.
            See docs/operate/runbook.md#calls-time-out.

      - alert: ProcessHubHandlerHangs
        expr: processhub_handler_longest_seconds > 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A handler of type {{ $labels.type }} on {{ $labels.instance }} has run for {{ $value | humanizeDuration }}
          description: >-
            The process handles no other message until this handler returns. The dashboard shows the process and the
            stack trace.

      - alert: ProcessHubMemoryScarce
        expr: processhub_memory_used_bytes > 0.4 * processhub_memory_limit_bytes
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: Queued messages on {{ $labels.instance }} are approaching the memory limit
          description: >-
            Calls to a process are rejected once its messages take half of the limit. Find the process among the deepest
            mailboxes on the dashboard. See docs/operate/overload.md#memory.

      - alert: ProcessHubProcessesRefused
        expr: rate(processhub_processes_refused_total[2m]) > 0 or min_over_time(processhub_processes_pending[2m]) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Hub {{ $labels.hub }} on {{ $labels.instance }} has no memory for further processes
          description: >-
            Starts fail with a NodeOverloadedException, or processes wait for room. See
            docs/operate/overload.md#active-processes.

      - alert: ProcessHubNodeSuspected
        expr: processhub_nodes_suspected > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} misses the heartbeats of {{ $value }} nodes of hub {{ $labels.hub }}"
          description: >-
            These nodes are unresponsive, or the network is losing packets. The dashboard names the nodes.

      - alert: ProcessHubMessagesNotHandled
        expr: max by (job, hub, status) (processhub_durable_backlog{status=~"dead|stuck"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} durable messages of hub {{ $labels.hub }} are {{ $labels.status }}"
          description: >-
            The dashboard groups these messages by error. Fix the cause, and then retry the group or start the missing
            process. See docs/operate/runbook.md#a-durable-message-is-not-handled.

      - alert: ProcessHubTaskHangs
        expr: processhub_task_hung > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} attempts of the task {{ $labels.task }} are hung on {{ $labels.instance }}"
          description: >-
            The dashboard shows the stack trace and the requester of each attempt. See
            docs/operate/dashboard.md#running-attempts.

      - alert: ProcessHubTaskWaitsTooLong
        expr: max by (job, hub, task) (processhub_task_oldest_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A task {{ $labels.task }} of hub {{ $labels.hub }} has been due for {{ $value | humanizeDuration }}
          description: >-
            The task is paused, its attempts are hung, or its concurrency or rate is too low for the load. See
            docs/operate/dashboard.md#tasks.
