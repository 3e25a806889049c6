/** The contracts of actions on workloads: inspect, roll out, scale and resize. */
@NullMarked
package dev.tasuki.catalogue.kubernetes.workload;

import org.jspecify.annotations.NullMarked;
