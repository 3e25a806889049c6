/**
 * Handlers that update a control plane, a node group or an add-on of EKS. Begin at {@link
 * EksUpdate}.
 */
@NullMarked
package dev.tasuki.activities.aws.action.eks;

import org.jspecify.annotations.NullMarked;
