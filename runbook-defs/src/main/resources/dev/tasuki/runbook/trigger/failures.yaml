# The values of alert.failure. The first entry whose "metric" fits counts, else the first whose "name" does.
#
# name      matches the beginning of the alert's name: in lower case, with letters and digits only. A leading
#           Kubernetes, K8s or EKS is written "kube".
# metric    matches anywhere in the same form of a CloudWatch namespace and metric, of a Datadog query, or of "reason"
#           and the label of that name.
# about     which labels name the object: pod, workload (default), node, cluster, application, certificate, aws, monitoring.
# examples  names of public rules; metrics contain a slash. They are tested, and the search finds runbooks by them.

monitoring:
  means: The monitoring itself fails
  about: monitoring
  name: prometheus|alertmanager|kubestatemetrics|configreloader|grafana|thanos|watchdog|infoinhibitor|deadmans
  examples: [PrometheusBadConfig, AlertmanagerClusterDown, KubeStateMetricsListErrors, Watchdog]

budget-short:
  means: A PodDisruptionBudget has too few healthy pods
  name: (kube)?(pdb|poddisruptionbudget)
  metric: kubernetesstatepdb
  examples: [KubePdbNotEnoughHealthyPods]
pod-out-of-memory:
  means: A container was killed at its memory limit
  about: pod
  name: (kube)?(pod|container).*(oomkill|outofmemory)
  metric: reasonoomkilled
  examples: [KubernetesContainerOomKiller]
pod-memory-high:
  means: A pod is near its memory limit
  about: pod
  metric: podmemoryutilizationoverpodlimit
  examples: [ContainerInsights/pod_memory_utilization_over_pod_limit]
image-pull:
  means: An image cannot be pulled
  about: pod
  name: (kube)?(pod|container).*(imagepull|errimage)
  metric: reason(imagepullbackoff|errimagepull)
  examples: [PodImagePullBackOff]
pod-crash-loop:
  means: A container crashes or restarts repeatedly
  about: pod
  name: (kube)?(pod|container).*(crashloop|restart)
  metric: reasoncrashloopbackoff|(kubernetes|kubernetesstate|podnumberof)containers?restarts
  examples: [KubePodCrashLooping, KubernetesPodCrashLooping, ContainerInsights/pod_number_of_container_restarts]
container-waiting:
  means: A container does not start
  about: pod
  name: (kube)?containerwaiting
  examples: [KubeContainerWaiting]
pod-not-ready:
  means: A pod is pending or not Ready
  about: pod
  name: (kube)?pod.*(notready|nothealthy|unhealthy|pending|unschedulable)
  metric: phasepending|podstatuspending
  examples: [KubePodNotReady, KubernetesPodNotHealthy]
rollout-stuck:
  means: A rollout does not finish, or a Deployment lacks replicas
  name: (kube)?(deployment|statefulset|daemonset).*(rolloutstuck|notrolledout)|(kube)?deployments?replica
  metric: kubernetesstatedeploymentreplicas
  examples: [KubeDeploymentRolloutStuck, KubeDeploymentReplicasMismatch, KubeStatefulSetUpdateNotRolledOut, KubeDaemonSetRolloutStuck]
statefulset-short:
  means: A StatefulSet lacks replicas
  name: (kube)?statefulsets?(replica|down)
  metric: kubernetesstatestatefulsetreplicas
  examples: [KubeStatefulSetReplicasMismatch, KubernetesStatefulsetDown]
daemonset-not-scheduled:
  means: Pods of a DaemonSet find no room
  name: (kube)?daemonsetnotscheduled
  examples: [KubeDaemonSetNotScheduled]
quota-full:
  means: A ResourceQuota is used up
  name: (kube|(kube)?resource)quota(fullyused|exceeded)
  metric: kubernetesstateresourcequota
  examples: [KubeQuotaFullyUsed, KubeQuotaExceeded]
hpa-limited:
  means: A HorizontalPodAutoscaler cannot add pods
  name: (kube)?hpa.*(maxedout|maxreplicas|replicasmismatch|scalemaximum|scaleinability)
  metric: kubernetesstatehpamaxreplicas
  examples: [KubeHpaMaxedOut, KubeHpaReplicasMismatch, KubernetesHpaScaleInability]
job-failed:
  means: A Job failed or does not finish
  name: kubejob.*(fail|notcompleted|slowcompletion|notstarting)
  metric: kubernetesstatejob(completion)?failed
  examples: [KubeJobFailed, KubeJobNotCompleted, KubernetesJobFailed]
claim-pending:
  means: A PersistentVolumeClaim is not bound
  name: (kube)?(persistentvolumeclaim|pvc).*pending
  examples: [KubernetesPersistentvolumeclaimPending, KubePersistentVolumeClaimPending]
volume-full:
  means: A persistent volume runs out of space or inodes
  name: (kubevolume|(kube)?(persistentvolume|pvc)).*(fillingup|full|outofdisk)
  metric: kubeletvolumestats
  examples: [KubePersistentVolumeFillingUp, KubePersistentVolumeInodesFillingUp, KubernetesVolumeOutOfDiskSpace]
target-down:
  means: Prometheus cannot scrape the pods of a Service
  name: targetdown
  examples: [TargetDown]

node-not-ready:
  means: A node is not Ready
  about: node
  name: (kube)?node(is)?notready|kubenode.*(notready|unreachable)
  metric: nodebycondition.*conditionready|kubernetesstatenodeready|nodestatuscondition(ready|unknown)
  examples: [KubeNodeNotReady, KubeNodeUnreachable, KubernetesNodeNotReady, ContainerInsights/node_status_condition_ready]
kubelet-down:
  means: A kubelet does not answer, or none does
  about: node
  name: kubelet(instance)?(down|unreachable)
  metric: kuberneteskubeletcheck
  examples: [KubeletDown, KubeletInstanceUnreachable]
node-unstable:
  means: A node or one of its services flaps
  about: node
  name: kubenodereadinessflapping|kubeletpleg|nodesystemdservicecrashloop
  examples: [KubeNodeReadinessFlapping, KubeletPlegDurationHigh, NodeSystemdServiceCrashlooping]
node-pressure:
  means: A node is under pressure or evicts pods
  about: node
  name: kubenode.*(pressure|eviction)
  metric: nodebycondition.*pressure|nodestatuscondition.*pressure|kubeletevictions
  examples: [KubeNodePressure, KubeNodeEviction, KubernetesNodeMemoryPressure, KubernetesNodeDiskPressure]
node-disk-full:
  means: A disk of a node is almost out of space or inodes
  about: node
  name: (nodefilesystemalmost|host)outof(space|files|diskspace|inodes)
  examples: [NodeFilesystemAlmostOutOfSpace, NodeFilesystemAlmostOutOfFiles, HostOutOfDiskSpace, HostOutOfInodes]
node-disk-filling:
  means: A disk of a node is filling up
  about: node
  name: nodefilesystem.*fillingup|host(disk|inodes).*fill
  metric: nodefilesystem(utilization|inodes)
  examples: [NodeFilesystemSpaceFillingUp, NodeFilesystemFilesFillingUp, HostDiskMayFillIn24Hours, ContainerInsights/node_filesystem_utilization]
node-memory-high:
  means: A node is short of memory
  about: node
  name: nodememory(high|major)|host(outofmemory|memoryundermemorypressure|oomkill)
  metric: nodememory(utilization|reservedcapacity)
  examples: [NodeMemoryHighUtilization, NodeMemoryMajorPagesFaults, HostOutOfMemory, ContainerInsights/node_memory_utilization]
node-cpu-high:
  means: A node is short of CPU
  about: node
  name: nodecpuhigh|nodesystemsaturation|hosthighcpu
  metric: nodecpu(utilization|reservedcapacity)
  examples: [NodeCPUHighUsage, NodeSystemSaturation, HostHighCpuLoad, ContainerInsights/node_cpu_utilization]
node-io-high:
  means: A disk of a node is saturated
  about: node
  name: nodediskiosaturation|hostunusualdiskio|hostcpuhighiowait
  examples: [NodeDiskIOSaturation, HostUnusualDiskIo]
kubelet-server-certificate:
  means: The serving certificate of a kubelet is not renewed
  about: node
  name: kubeletservercertificate
  examples: [KubeletServerCertificateExpiration, KubeletServerCertificateRenewalErrors]
kubelet-client-certificate:
  means: The client certificate of a kubelet is not renewed
  about: node
  name: kubeletclientcertificate
  examples: [KubeletClientCertificateExpiration, KubeletClientCertificateRenewalErrors]
pod-addresses-low:
  means: The VPC CNI runs out of addresses
  about: node
  name: kubeavailableips|(aws|tasuki)?vpccni
  metric: awscni
  examples: [TasukiVpcCniAddressesLow, AwsVpcCniWarmIPsLow, EksAvailableIPs]

client-certificate:
  means: A client of the API server has a certificate that expires soon
  about: cluster
  name: kubeclientcertificate
  examples: [KubeClientCertificateExpiration, KubernetesClientCertificateExpiresSoon]
overcommit:
  means: Requests or quotas exceed what the nodes have
  about: cluster
  name: kube(cpu|mem|memory)(quota)?overcommit
  examples: [KubeCPUOvercommit, KubeMemoryOvercommit, KubeCPUQuotaOvercommit, KubeMemoryQuotaOvercommit]
api-errors:
  means: Requests to the API server fail
  about: cluster
  name: kubeapi(server)?(errorbudgetburn|errors)
  examples: [KubeAPIErrorBudgetBurn, KubernetesApiServerErrors]
api-unreachable:
  means: The API server or an aggregated API is down or overloaded
  about: cluster
  name: kubeapi(server)?(down|terminatedrequests|instanceunreachable|latency)|kubeaggregatedapi
  metric: kubeapiserver(controlplane)?up|awseksapiserver
  examples: [KubeAPIDown, KubeAPITerminatedRequests, KubeAPIInstanceUnreachable, KubeAggregatedAPIDown, KubeAggregatedAPIErrors]
version-mismatch:
  means: Components of Kubernetes have different versions
  about: cluster
  name: kubeversionmismatch
  examples: [KubeVersionMismatch]
dns-slow:
  means: CoreDNS answers slowly
  about: cluster
  name: coredns(high)?latency
  metric: corednsrequestduration
  examples: [CoreDNSLatencyHigh]
dns-errors:
  means: CoreDNS is down or fails queries
  about: cluster
  name: coredns
  metric: coredns
  examples: [CoreDNSDown, CoreDNSErrorsHigh, CoreDNSForwardErrorsHigh, CoreDNSForwardLatencyHigh, CorednsPanicCount]
karpenter:
  means: Karpenter does not provide or remove nodes
  about: cluster
  name: karpenter
  metric: karpenter
  examples: [KarpenterCloudProviderErrors, KarpenterNodepoolNearCapacity]
cluster-autoscaler:
  means: The Cluster Autoscaler does not provide nodes
  about: cluster
  name: (kube)?clusterautoscaler
  metric: clusterautoscaler
  examples: [ClusterAutoscalerUnschedulablePods, ClusterAutoscalerNodeGroupAtCapacity]
certificate:
  means: A certificate of cert-manager expires soon or is not ready
  about: certificate
  name: certmanagercert.*(expir|notready)
  metric: certmanagercertificate(expiration|ready)
  examples: [CertManagerCertExpirySoon, CertManagerCertNotReady]
argocd-sync:
  means: An Application of Argo CD does not sync
  about: application
  name: argocd(app|application|service)(sync|outofsync|notsynced|unknown)
  metric: argocd.*(appsync|syncstatus)
  examples: [ArgoCdAppSyncFailed, ArgoCdAppOutOfSync, ArgoCdAppUnknown, ArgocdServiceNotSynced]
argocd-autosync-off:
  means: The auto-sync of an Application of Argo CD is switched off
  about: application
  name: argocd(app|application)autosync(disabled|off)
  examples: [ArgoCdAppAutoSyncDisabled]
argocd-unhealthy:
  means: An Application of Argo CD is degraded or keeps progressing
  about: application
  name: argocd(app|application|service|rollout)(unhealthy|nothealthy|degraded|progressing)
  metric: argocd.*healthstatus
  examples: [ArgoCdAppUnhealthy, ArgoCdRolloutProgressing, ArgocdServiceUnhealthy]
mesh-push:
  means: Istio's proxies do not get their configuration
  about: cluster
  name: istiopilot.*(push|totalrequestrate)
  metric: istiopilotxdspusherrors
  examples: [IstioPilotHighPushErrorRate, IstioPilotHighTotalRequestRate]
mesh-denied:
  means: The mesh refuses requests to a service
  name: (istio|linkerd|tasukimesh).*(4xx|denied)
  metric: istiomeshrequestcount.*responsecode4
  examples: [TasukiMeshAccessDenied, IstioHigh4xxErrorRate]
mesh-errors:
  means: Requests to a service of the mesh fail
  name: (istio|linkerd|tasukimesh).*(5xx|errorrate|requesterrors)
  metric: istiomeshrequestcount.*responsecode5|linkerdresponse.*failure
  examples: [TasukiMeshHighErrorRate, IstioHigh5xxErrorRate, IstioHighHTTPRequestErrorsCritical, LinkerdHighErrorRate]
mesh-latency:
  means: A service of the mesh answers slowly
  name: (istio|linkerd|tasukimesh).*latency
  metric: istiomeshrequestduration|linkerdresponselatency
  examples: [TasukiMeshHighLatency, IstioHighRequestLatency]

db-storage:
  means: A database runs out of storage
  about: aws
  metric: aws(rds|docdb|neptune)(freestoragespace|freelocalstorage|auroravolumebytesleft)
  examples: [AWS/RDS/FreeStorageSpace, AWS/RDS/FreeLocalStorage]
db-replica-lag:
  means: A replica of a database lags
  about: aws
  metric: aws(rds|docdb|neptune)(aurora|aurorabinlog|dbinstance|dbcluster|cluster)?replicalag
  examples: [AWS/RDS/ReplicaLag, AWS/RDS/AuroraReplicaLag]
db-connections:
  means: A database has too many connections
  about: aws
  metric: aws(rds|docdb|neptune)databaseconnections
  examples: [AWS/RDS/DatabaseConnections]
db-overloaded:
  means: A database is short of CPU or memory, or writes slowly
  about: aws
  metric: aws(rds|docdb|neptune)(cpuutilization|freeablememory|writelatency)
  examples: [AWS/RDS/CPUUtilization, AWS/RDS/FreeableMemory, AWS/RDS/WriteLatency]
db-strained:
  means: A database reads slowly, waits for locks, restarted or nears another limit
  about: aws
  metric: awsrds(readlatency|dbload|ebs(byte|io)balance|burstbalance|diskqueue|swapusage|maximumusedtransaction|blockedtransactions|deadlocks|buffercachehit|engineuptime|rollbacksegment|storagenetwork|oldestreplicationslot)
  examples: [AWS/RDS/ReadLatency, AWS/RDS/DBLoad, AWS/RDS/MaximumUsedTransactionIDs, AWS/RDS/BlockedTransactions]
table-throttled:
  means: DynamoDB throttles requests
  about: aws
  metric: awsdynamodb((read|write)throttleevents|throttledrequests)
  examples: [AWS/DynamoDB/ReadThrottleEvents, AWS/DynamoDB/WriteThrottleEvents, AWS/DynamoDB/ThrottledRequests]
cache-overloaded:
  means: ElastiCache is short of memory or CPU
  about: aws
  metric: awselasticache(databasememoryusagepercentage|evictions|swapusage|(engine)?cpuutilization)
  examples: [AWS/ElastiCache/DatabaseMemoryUsagePercentage, AWS/ElastiCache/Evictions, AWS/ElastiCache/SwapUsage, AWS/ElastiCache/EngineCPUUtilization]
search-unhealthy:
  means: An OpenSearch domain is full or unhealthy
  about: aws
  metric: awses(freestoragespace|clusterindexwritesblocked|clusterstatus(red|yellow)|jvmmemorypressure)
  examples: [AWS/ES/FreeStorageSpace, AWS/ES/ClusterIndexWritesBlocked, AWS/ES/ClusterStatus.red, AWS/ES/JVMMemoryPressure]
function-fails:
  means: A Lambda function fails, is slow or is throttled
  about: aws
  metric: awslambda(errors|throttles|duration|iteratorage|deadlettererrors|asynceventsdropped|concurrentexecutions)
  examples: [AWS/Lambda/Errors, AWS/Lambda/Throttles, AWS/Lambda/Duration, AWS/Lambda/IteratorAge]
api-gateway-errors:
  means: An API of API Gateway fails or is slow
  about: aws
  metric: awsapigateway([45]xx(error)?|(integration)?latency)
  examples: [AWS/ApiGateway/5XXError, AWS/ApiGateway/4XXError, AWS/ApiGateway/5xx, AWS/ApiGateway/Latency]
queue-backlog:
  means: Messages pile up in an SQS queue
  about: aws
  metric: awssqsapproximatenumberofmessagesvisible
  examples: [AWS/SQS/ApproximateNumberOfMessagesVisible]
targets-unhealthy:
  means: A load balancer has unhealthy targets
  about: aws
  metric: aws(application|network)?elb(un)?healthyhostcount
  examples: [AWS/ApplicationELB/UnHealthyHostCount, AWS/NetworkELB/HealthyHostCount]
load-balancer-errors:
  means: A load balancer or its targets answer with 5xx
  about: aws
  metric: aws(application)?elb(httpcode(elb|target|backend)5|targetconnectionerror)
  examples: [AWS/ApplicationELB/HTTPCode_ELB_5XX_Count, AWS/ApplicationELB/HTTPCode_Target_5XX_Count]
load-balancer-slow:
  means: The targets of a load balancer answer slowly
  about: aws
  metric: awsapplicationelbtargetresponsetime
  examples: [AWS/ApplicationELB/TargetResponseTime]
instance-impaired:
  means: An EC2 instance fails its status checks
  about: aws
  metric: statuscheckfailed
  examples: [AWS/EC2/StatusCheckFailed, AWS/EC2/StatusCheckFailed_System, AWS/EC2/StatusCheckFailed_AttachedEBS]
group-short:
  means: An Auto Scaling group lacks instances
  about: aws
  metric: group(inserviceinstances|desiredcapacity|pendinginstances)
  examples: [AWS/AutoScaling/GroupInServiceInstances, AWS/AutoScaling/GroupPendingInstances]
volume-slow:
  means: An EBS volume or EFS file system is at its limit of I/O
  about: aws
  metric: awsebs(volumequeuelength|burstbalance|volume(iops|throughput)exceededcheck)|awsefs(burstcreditbalance|percentiolimit)
  examples: [AWS/EBS/VolumeQueueLength, AWS/EBS/BurstBalance, AWS/EFS/BurstCreditBalance, AWS/EFS/PercentIOLimit]
