/** Rules for Jobs, rollouts, autoscalers and deletions. */
@NullMarked
package dev.tasuki.diagnosis.rule.workload;

import org.jspecify.annotations.NullMarked;
