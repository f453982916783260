/**
 * Defines workflows: long processes, written as straight code, that survive crashes and rollouts. A
 * {@link folkmoot.workflow.WorkflowType} has one function, which acts only through its {@link
 * folkmoot.workflow.WorkflowContext}.
 */
package folkmoot.workflow;
