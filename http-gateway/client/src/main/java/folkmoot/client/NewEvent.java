package folkmoot.client;

/** Describes an event to append. Jackson maps its data. */
public record NewEvent(String type, Object data) {}
