package workshop

// Role is who may use a route.
type Role int

// Roles, in ascending order of rights.
const (
	RoleAnybody Role = iota
	RoleLearner
	// Each staff role includes the ones before it, and applies to the workshop in the address, if any.
	RoleAssistant
	RoleInstructor
	RoleOwner
)

// StaffRoles are the roles that an invitation can grant, by their stored names.
var StaffRoles = map[string]Role{"assistant": RoleAssistant, "co-instructor": RoleInstructor}
