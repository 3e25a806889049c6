/**
 * A Kubernetes cluster whose nodes run real containers: kubelets, containerd, kube-proxy and
 * CoreDNS, each node in namespaces of its own. It needs root on Linux. Nothing enforces network
 * policies in it.
 *
 * <p>Start reading at {@link dev.tasuki.sandbox.containers.ContainerCluster}. The scripts in {@code
 * tools/nodes} do the work, and can be used without Java.
 */
@NullMarked
package dev.tasuki.sandbox.containers;

import org.jspecify.annotations.NullMarked;
