/**
 * AWS on this machine: a server before moto that simulates scenarios, records what is changed and
 * can hold any request, and what ties an Auto Scaling group to the nodes of the Kubernetes fake.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.aws.FakeAws} and {@link
 * dev.tasuki.sandbox.aws.ClusterController}.
 */
@NullMarked
package dev.tasuki.sandbox.aws;

import org.jspecify.annotations.NullMarked;
