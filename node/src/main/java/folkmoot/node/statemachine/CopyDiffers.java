package folkmoot.node.statemachine;

/** Says on the event stream that a state of this node differs from those of most other copies. */
public record CopyDiffers(long index) {}
