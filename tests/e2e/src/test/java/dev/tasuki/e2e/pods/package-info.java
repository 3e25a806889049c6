/** Tests scripts in Jobs and in running pods, on real kubelets. */
@NullMarked
package dev.tasuki.e2e.pods;

import org.jspecify.annotations.NullMarked;
