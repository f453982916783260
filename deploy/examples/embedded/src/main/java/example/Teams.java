package example;

import com.fasterxml.jackson.core.type.TypeReference;
import example.OneNode.User;
import folkmoot.client.KeyspaceClient;
import java.util.List;

/** Stores a list, and reads it with the type of its elements. */
final class Teams {
  private Teams() {}

  static User firstMember(KeyspaceClient keys) {
    keys.put("team", List.of(new User("Oslo"), new User("Bergen"))).join();
    TypeReference<List<User>> users = new TypeReference<>() {};
    List<User> team = keys.get("team", users).join().orElseThrow().value();
    return team.get(0);
  }
}
