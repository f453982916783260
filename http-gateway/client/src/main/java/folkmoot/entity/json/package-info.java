/** Maps the values of users to JSON, alike in clients and nodes. It is no published API. */
package folkmoot.entity.json;
