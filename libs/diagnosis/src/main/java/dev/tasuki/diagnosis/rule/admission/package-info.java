/** Rules for workloads whose pods the API server refuses to create. */
@NullMarked
package dev.tasuki.diagnosis.rule.admission;

import org.jspecify.annotations.NullMarked;
